# Turns the lines of Swift Testing's event streams, and run-suites' line per suite, into the summary of a run.

def section($title; lines): [lines] | select(length > 0) | $title, "  " + .[], "";
def name: .testID | sub("/[^/]*\\.swift:[0-9:]+$"; "");
def event($kind): map(select(.kind == $kind))[0];
def processorSeconds: .user + .system;
def column($width): "\(" " * $width)\(.)"[-$width:];

[inputs | fromjson?] as $records
| [$records[] | select(.kind == "suite")] as $suites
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
# Each part of the course's checks counts as one test.
| . + [$suites[] | select(.name | startswith("Course.")) | {name, state: (if .status == 0 then "passed" else "failed" end)}]
| def with($state): map(select(.state == $state));
  section("Slowest tests:";
    with("passed") | map(select(.seconds)) | sort_by(-.seconds)[:10][] | "\(.seconds | round | column(4)) s  \(.name)"),
  section("Most expensive suites:";
    "  time  processor  compiled",
    ($suites | sort_by(-processorSeconds)[:10][]
      | "\(.seconds | round | column(4)) s \(processorSeconds | round | column(8)) s \(.compiled | column(9))  \(.name)")),
  section("Skipped tests:"; with("skipped")[] | "\(.name): \(.reason)"),
  section("Failed tests:"; with("failed")[].name),
  "Processor time of all suites: \($suites | map(processorSeconds) | add | round) s",
  "Student programs: \($suites | map(.compiled) | add) compiled, \($suites | map(.reused) | add) reused",
  "\(with("passed") | length) passed, \(with("failed") | length) failed, \(with("skipped") | length) skipped"
