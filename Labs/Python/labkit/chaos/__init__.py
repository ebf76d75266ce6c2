"""Week 4: chaos engineering. Import from the module of your stage.

| Stage | Modules |
| --- | --- |
| 4A | `breaker` and `calls` |
| 4B | `proxy` and `calls` |
| 4C | `gateway` |
| 4D | `bank` |
| 4E | `experiments` |
| 4F | `supervisor` |
"""
