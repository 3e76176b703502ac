# The command of each driver, run in the repository's root. `python` is the runner's own interpreter.
python: [env, PYTHONPATH=clients/python/src, python, clients/python/tests/scenario_driver.py]
node: [node, clients/typescript/scenarios/driver.mjs]
chromium: [node, clients/typescript/scenarios/driver.mjs, --browser]
java: [clients/java/scenarios/driver]
