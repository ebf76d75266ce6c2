# Turns the lines of Swift Testing's event streams into the slowest tests, the skipped and failed ones, and the totals.

def section($title; lines): [lines] | select(length > 0) | $title, "  " + .[], "";
def name: .testID | sub("/[^/]*\\.swift:[0-9:]+$"; "");
def event($kind): map(select(.kind == $kind))[0];

[inputs | fromjson?] as $records
| (INDEX($records[] | select(.kind == "test" and .payload.kind == "function") | .payload; .id)) as $functions
| [$records[] | select(.kind == "event") | .payload | select($functions[.testID // ""])]
| group_by(.testID)
| map(
    {name: (.[0] | name)} +
    if event("testSkipped") then
      {state: "skipped", reason: (event("testSkipped").messages[0].text | sub("^.* skipped:? ?"; ""))}
    # A test that never ended has crashed or timed out.
    elif event("testEnded") == null or any(.kind == "issueRecorded" and (.issue.isKnown | not)) then
      {state: "failed"}
    else
      {state: "passed", seconds: (event("testEnded").instant.absolute - event("testStarted").instant.absolute)}
    end)
| def with($state): map(select(.state == $state));
  section("Slowest tests:";
    with("passed") | sort_by(-.seconds)[:10][] | "\("    \(.seconds | round)"[-4:]) s  \(.name)"),
  section("Skipped tests:"; with("skipped")[] | "\(.name): \(.reason)"),
  section("Failed tests:"; with("failed")[].name),
  "\(with("passed") | length) passed, \(with("failed") | length) failed, \(with("skipped") | length) skipped"
