"""Sets up and runs JupyterHub for a class. Only `hub` needs more than the standard library."""
