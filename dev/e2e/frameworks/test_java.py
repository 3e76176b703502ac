"""The distribution's client jars in Spring Boot, with the versions of Netty and SLF4J that Spring Boot chooses."""

import os
import pathlib
import subprocess

import pytest

from acceptance import PROJECTS, accept, get_stock
from harness.toolchain import java, jdk

PROJECT = PROJECTS / 'spring-boot'


@pytest.mark.slow
def test_spring_boot(starling, peer, tmp_path):
    maven = [PROJECTS.parents[3] / 'mvnw', '-B', '-q', '-f', PROJECT / 'pom.xml']
    subprocess.run([*maven, 'dependency:copy-dependencies', f'-DoutputDirectory={tmp_path}'], check=True)
    packaged = pathlib.Path(os.environ['STARLING_HOME'], 'lib')
    jars = [*packaged.glob('starling-client-*.jar'), *packaged.glob('starling-wamp-*.jar'), *tmp_path.glob('*.jar')]
    class_path = os.pathsep.join(map(str, [tmp_path, *jars]))
    subprocess.run([jdk().with_name('javac'), '-cp', class_path, '-d', tmp_path, PROJECT / 'Shop.java'], check=True)
    command = java('-cp', class_path, 'shop.Shop', '--server.address=127.0.0.1', '--server.port=0')
    accept(starling, peer, command, lambda: get_stock(peer.call('shop.port')))
