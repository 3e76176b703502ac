"""One generation of all credentials, in a folder like those that Kubernetes mounts."""

import base64
import pathlib
import secrets
import subprocess


class Generation:
    """Has its own user name and certificate authority. The client keys are in three formats: PKCS#1, SEC 1 and PKCS#8."""

    def __init__(self, parent: pathlib.Path, user: str) -> None:
        self.user = user
        self.folder = parent / user
        self.folder.mkdir()
        self.password = secrets.token_hex(12)
        self.signing_key = secrets.token_bytes(24)
        self.write('password', self.password)
        self.write('signing-key', f'whsec_{base64.b64encode(self.signing_key).decode()}')
        self._openssl(f'req -x509 -newkey rsa:2048 -nodes -subj /CN={user}-authority -keyout ca.key -out ca.crt')
        self._issue('rsa', user, 'genrsa -traditional')
        self._issue('ec', user, 'ecparam -genkey -name prime256v1')
        self._issue('ed25519', 'steady', 'genpkey -algorithm ed25519')
        self._issue('server', 'localhost', 'genpkey -algorithm rsa')

    def _issue(self, name: str, subject: str, generator: str) -> None:
        self._openssl(f'{generator} -out {name}.key')
        self._openssl(f'req -x509 -CA ca.crt -CAkey ca.key -key {name}.key -subj /CN={subject} -addext basicConstraints=CA:false -out {name}.crt')

    def _openssl(self, arguments: str) -> None:
        subprocess.run(['openssl', *arguments.split()], cwd=self.folder, check=True, capture_output=True)

    def write(self, name: str, text: str) -> None:
        (self.folder / name).write_text(f'{text}\n', encoding='utf-8')

    def read(self, name: str) -> str:
        return (self.folder / name).read_text(encoding='utf-8')

    def mount(self, link: pathlib.Path) -> None:
        """Turns a link to this folder in one step."""
        temporary = link.with_suffix('.next')
        temporary.symlink_to(self.folder)
        temporary.replace(link)


def authorities(*generations: Generation) -> str:
    return ''.join(each.read('ca.crt') for each in generations)
