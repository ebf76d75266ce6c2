"""Records the student's lines that a handler runs. Only a replay imports it."""
