# Turns run-suites' line per suite into a table with tabs between its columns, the most expensive suite first.

def tenths: . * 10 | round / 10;

["processor seconds", "wall seconds", "programs compiled", "programs reused", "suite"],
(sort_by(-(.user + .system))[] | [(.user + .system | tenths), .seconds, .compiled, .reused, .name])
| @tsv
