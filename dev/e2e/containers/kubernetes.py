"""A Kubernetes cluster of one machine, made of the programs that every Kubernetes is made of."""

import json
import shutil
import subprocess
import time

from e2e.containers.apart import Apart
from e2e.containers.podman import DEADLINE, ROOT, podman

TOOLS = ROOT / 'dev/e2e/target'
ADDRESS = '10.200.0.1'
SERVER = f'https://{ADDRESS}:6443'
TOKEN = 'known-to-this-test'
PAUSE = 'localhost/starling-e2e-pause'
# The kubelet would change these for the whole machine, because no namespace covers them.
HOST_SETTINGS = ('vm/overcommit_memory', 'vm/panic_on_oom', 'kernel/panic', 'kernel/panic_on_oops', 'kernel/keys/root_maxkeys', 'kernel/keys/root_maxbytes')


class Kubernetes:
    """Pods run here as elsewhere, but that nothing keeps them apart: there is no firewall between them."""

    def __init__(self):
        self._apart = Apart([TOOLS / 'kubernetes/bin', TOOLS / 'docker/usr/bin', TOOLS / 'docker/usr/sbin'], KUBECONFIG='access.json')
        self._folder = self._apart.folder

    def start(self, *images):
        """Starts all parts, and waits until pods can run."""
        for line in ('link add name machine type bridge', f'address add {ADDRESS}/24 dev machine', 'link set machine up', 'route add default dev machine'):
            self._apart.run('ip', *line.split())
        self._apart.run('sysctl', '--quiet', '--write', 'net.ipv4.ip_forward=1')
        self._start_server()
        self._start_containerd(images)
        self._start_kubelet()
        self._until(lambda: ' Ready ' in self.kubectl('get', 'nodes', check=False), 'kubelet')

    def stop(self):
        self._apart.stop()

    def kubectl(self, *arguments, check=True, text=None):
        return self.run('kubectl', *arguments, check=check, text=text)

    def run(self, *command, check=True, text=None):
        """Runs a command on the machine."""
        return self._apart.run(*command, check=check, text=text)

    def write(self, name, content):
        """Writes a file into the folder where commands run."""
        (self._folder / name).write_text(content if isinstance(content, str) else json.dumps(content))
        return self._folder / name

    def add_volumes(self, count):
        """Places for data, which belong to the user of our image: a driver of real volumes sees to it."""
        volumes = []
        for i in range(count):
            path = self._folder / f'volume-{i}'
            path.mkdir()
            shutil.chown(path, 10001, 10001)
            volumes.append({
                'apiVersion': 'v1', 'kind': 'PersistentVolume', 'metadata': {'name': f'volume-{i}'},
                'spec': {'capacity': {'storage': '20Gi'}, 'accessModes': ['ReadWriteOnce'], 'hostPath': {'path': str(path)}}})
        self.kubectl('apply', '--filename=-', text=json.dumps({'apiVersion': 'v1', 'kind': 'List', 'items': volumes}))

    # --- the parts

    def _until(self, condition, program):
        deadline = time.monotonic() + DEADLINE
        while not condition():
            time.sleep(0.2)
            assert time.monotonic() < deadline, self._apart.log(program).read_text()[-5000:]

    def _start_server(self):
        self.run('openssl', 'genrsa', '-out', 'tokens.key')
        self.write('logins.csv', f'{TOKEN},administrator,1,system:masters\n')
        self.write('access.json', {
            'apiVersion': 'v1', 'kind': 'Config', 'current-context': 'test',
            'clusters': [{'name': 'test', 'cluster': {'server': SERVER, 'insecure-skip-tls-verify': True}}],
            'users': [{'name': 'test', 'user': {'token': TOKEN}}],
            'contexts': [{'name': 'test', 'context': {'cluster': 'test', 'user': 'test'}}]})
        self._apart.start('etcd', '--data-dir=etcd', '--unsafe-no-fsync')
        self._apart.start(
            'kube-apiserver', '--etcd-servers=http://127.0.0.1:2379', '--cert-dir=certificates', f'--bind-address={ADDRESS}', '--allow-privileged',
            '--service-cluster-ip-range=10.96.0.0/16', '--service-account-issuer=https://kubernetes.default.svc', '--service-account-key-file=tokens.key',
            '--service-account-signing-key-file=tokens.key', '--token-auth-file=logins.csv', '--authorization-mode=AlwaysAllow',
            '--kubelet-preferred-address-types=InternalIP')
        self._until(lambda: self.kubectl('get', '--raw=/readyz', check=False) == 'ok', 'kube-apiserver')
        self._apart.start(
            'kube-controller-manager', '--kubeconfig=access.json', '--cert-dir=certificates', '--service-account-private-key-file=tokens.key',
            '--leader-elect=false')
        self._apart.start('kube-scheduler', '--kubeconfig=access.json', '--cert-dir=certificates', '--leader-elect=false')
        self.write('names', f'.:53 {{\n bind {ADDRESS}\n kubernetes cluster.local {{\n  kubeconfig access.json\n }}\n}}\n')
        self._apart.start('coredns', '-conf=names')

    def _start_containerd(self, images):
        networks = self._folder / 'networks'
        networks.mkdir()
        (networks / 'pods.conflist').write_text(json.dumps({'cniVersion': '0.4.0', 'name': 'pods', 'plugins': [{
            'type': 'bridge', 'bridge': 'pods', 'isGateway': True, 'hairpinMode': True,
            'ipam': {'type': 'host-local', 'dataDir': f'{self._folder}/addresses', 'ranges': [[{'subnet': '10.244.0.0/24'}]], 'routes': [{'dst': '0.0.0.0/0'}]}}]}))
        # Machines of CI are containers themselves, which may not say who dies first when memory is short.
        self.write('containerd.toml', f'''version = 2
root = "{self._folder}/images"
state = "{self._folder}/containers"
[grpc]
address = "{self._folder}/containerd.sock"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "{PAUSE}:latest"
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "{TOOLS}/docker/usr/lib/cni"
conf_dir = "{networks}"
''')
        self._apart.start('containerd', '--config=containerd.toml')
        self._until((self._folder / 'containerd.sock').exists, 'containerd')
        self._build_pause()
        for image in (PAUSE, *images):
            podman('save', '--quiet', '--format=docker-archive', f'--output={self._folder}/image.tar', image)
            self.run('ctr', '--address=containerd.sock', '--namespace=k8s.io', 'images', 'import', 'image.tar')
            (self._folder / 'image.tar').unlink()

    def _build_pause(self):
        """The program that holds the network of a pod, and does nothing."""
        source = self.write('pause.c', '#include <unistd.h>\nint main(void) { for (;;) pause(); }\n')
        subprocess.run(['cc', '-static', '-o', source.with_suffix(''), source], check=True, timeout=DEADLINE)
        self.write('Dockerfile', 'FROM scratch\nCOPY pause /\nENTRYPOINT ["/pause"]\n')
        podman('build', '--quiet', f'--tag={PAUSE}', self._folder)

    def _start_kubelet(self):
        for setting in HOST_SETTINGS:
            self.run('mount', '--bind', self.write(setting.replace('/', '.'), '0'), f'/proc/sys/{setting}')
        self.write('kubelet.json', {
            'apiVersion': 'kubelet.config.k8s.io/v1beta1', 'kind': 'KubeletConfiguration', 'address': ADDRESS,
            'authentication': {'anonymous': {'enabled': True}, 'webhook': {'enabled': False}}, 'authorization': {'mode': 'AlwaysAllow'},
            'containerRuntimeEndpoint': f'unix://{self._folder}/containerd.sock', 'cgroupDriver': 'cgroupfs', 'cgroupsPerQOS': False,
            'enforceNodeAllocatable': [], 'failSwapOn': False, 'evictionHard': {'nodefs.available': '1%', 'imagefs.available': '1%'},
            'clusterDNS': [ADDRESS], 'clusterDomain': 'cluster.local', 'resolvConf': '/dev/null'})
        self._apart.start(
            'kubelet', '--config=kubelet.json', '--kubeconfig=access.json', f'--root-dir={self._folder}/kubelet', '--cert-dir=certificates',
            '--hostname-override=machine', f'--node-ip={ADDRESS}')
        self._apart.start('kube-proxy', '--kubeconfig=access.json', '--hostname-override=machine', '--conntrack-max-per-core=0')
