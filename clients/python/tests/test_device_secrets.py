"""The format of device secrets."""

import re
import secrets

from starling_wamp import generate_device_secret


def test_a_secret_has_the_checksum_of_the_manuals_example(monkeypatch):
    characters = iter('Example0Example0Exampl')
    monkeypatch.setattr(secrets, 'choice', lambda _: next(characters))
    assert generate_device_secret() == 'sds_Example0Example0ExamplMYodI3'


def test_secrets_differ_and_use_the_whole_alphabet():
    generated = {generate_device_secret() for _ in range(200)}
    assert len(generated) == 200
    assert all(re.fullmatch('sds_[0-9A-Za-z]{28}', secret) for secret in generated)
    assert len({character for secret in generated for character in secret[4:26]}) == 62
