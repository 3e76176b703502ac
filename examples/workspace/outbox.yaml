name: workspace
realm: workspace
connection: default
run_as: database
