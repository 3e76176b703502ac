"""What the image is made of, without a container."""

import os
import subprocess

from e2e.containers.podman import DEADLINE, ROOT

WITHOUT_CACHE = {**os.environ, 'STARLING_CLASS_CACHE': 'no'}


def test_the_id_of_the_image_is_all_that_is_printed(tmp_path):
    builder = tmp_path / 'podman'
    builder.write_text('#!/bin/sh\ncase $1 in build) echo STEP 1 ;; image) echo 0123abcd ;; esac\n')
    builder.chmod(0o755)
    made = subprocess.run([ROOT / 'docker/build'], env={**WITHOUT_CACHE, 'BUILDER': str(builder)}, capture_output=True, text=True, timeout=DEADLINE, check=True)
    assert made.stdout == '0123abcd\n'
    assert 'STEP 1' in made.stderr


def test_the_root_has_the_alert_rules_and_one_set_of_options_for_all_commands(tmp_path):
    subprocess.run([ROOT / 'docker/make-root', tmp_path / 'root'], env=WITHOUT_CACHE, timeout=DEADLINE, check=True)
    assert (tmp_path / 'root/opt/starling/monitoring/rules/starling.yml').is_file()
    options = (tmp_path / 'root/opt/starling/client.options').read_text()
    assert '-XX:+UseSerialGC' in options
    assert 'CompileThresholdScaling' not in options and 'noNative' not in options


def test_a_directory_with_other_files_is_refused_and_kept(tmp_path):
    (tmp_path / 'notes.txt').write_text('mine')
    for script in ('docker/make-root', 'dev/scripts/release'):
        made = subprocess.run([ROOT / script, tmp_path], capture_output=True, text=True, timeout=DEADLINE, check=False)
        assert (made.returncode, 'is not empty' in made.stderr) == (1, True), made.stderr
        assert [each.name for each in tmp_path.iterdir()] == ['notes.txt']
