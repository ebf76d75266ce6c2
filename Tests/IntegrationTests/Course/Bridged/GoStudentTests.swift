import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import TestSupport
import Testing
import Weeks

@Suite("A student who writes Go")
struct GoStudentTests {
  private let server = "internal/cafe/server.go"
  private let echo = "ctx.Send(EchoResponse"

  private func solvedIntroduction() throws -> GoCourse { try GoCourse("week0", solution: "week0-lost-reply") }

  @Test func `The walkthrough leads from the starter to the solution`() throws {
    let course = try GoCourse("week0")
    let first = try course.lab("next")
    #expect(first.output.contains("    ctx.Send(EchoResponse{"), "\(first.output)")
    #expect(
      try course.lab("test").unwrapped.contains(
        /not implemented yet: echo, week0\/internal\/cafe\/server.go:\d+/))
    let page = try String(contentsOf: course.week.appendingPathComponent("README.md"), encoding: .utf8)
    for edit in Walkthrough(page).edits { try edit.apply(in: course.week) }
    let solution = LabProcess.repository.path + "/Solutions/Go/week0-lost-reply/internal/cafe"
    #expect(try course.shell("diff -r week0/internal/cafe '\(solution)'").output == "")
    for stage in ["0A", "0B", "0C"] { #expect(try course.lab("next", stage).status == 0, "\(stage)") }
    #expect(try course.shell("cd week0 && $LAB_GO test ./...").status == 0)
  }

  @Test(arguments: [
    ("", "var count int = \"\"; _ = count", 3, "cannot use \"\""),
    ("", "go func() {}()", 3, "may not use `go`"),
    ("time", "_ = time.Now()", 3, "ctx.Uptime()"),
    ("sync", "_ = sync.WaitGroup{}", 3, "may not use `sync.WaitGroup`"),
    ("os", "os.Exit(1)", 3, "may not use `os.Exit`"), ("", "limits[0]++", 3, "a field of the node"),
    ("", "_ = s.orders[5]", 1, "panic: runtime error: index out of range"),
    ("", "ctx.Send(&request, client)", 1, "without &"),
    ("", "for len(s.orders) == 0 {}", 1, "It was running"),
    ("", "s.echo(ctx, request, client)", 1, "stack overflow"),
  ])
  func `An error is shown with its line`(package: String, statement: String, status: Int32, text: String)
    throws
  {
    let course = try solvedIntroduction()
    let imports = package.isEmpty ? "" : "; import \"\(package)\""
    try course.replace("package cafe", with: "package cafe" + imports, in: server)
    try course.replace("// A Server ", with: "var limits = []int{1} // ", in: server)
    let place = try course.replace(echo, with: statement + "; " + echo, in: server)
    let result = try course.lab("test", "0A", "--seed", "1", "--shrink-for", "1s")
    #expect(result.status == status && result.unwrapped.contains(text), "\(result.unwrapped)")
    #expect(result.unwrapped.contains(place), "\(result.unwrapped)")
  }

  @Test(arguments: [
    ("math/rand", "ctx.RandInt"), ("encoding/gob", "labkit.Encode"), ("example.com/x", "cannot import"),
  ])
  func `A refused import names what to use instead`(package: String, advice: String) throws {
    let course = try solvedIntroduction()
    let place = try course.replace("\"labkit\"", with: "\"labkit\"; _ \"\(package)\"", in: server)
    let result = try course.lab("test", "0A")
    #expect(
      result.status == 3 && result.unwrapped.contains(place) && result.unwrapped.contains(advice),
      "\(result.unwrapped)")
  }

  @Test func `Every kind of loop over a map has a fixed order, and keeps its meaning and its lines`() throws {
    let course = try solvedIntroduction()
    let loops = """
      package cafe

      import (
      	"fmt"
      	"maps"
      )

      type pair struct{ a, b int }

      func keysOf[M ~map[K]V, K comparable, V any](m M) (keys []K) {
      	for key := range m {
      		keys = append(keys, key)
      	}
      	return keys
      }

      func loops() {
      	numbers := map[int]string{3: "c", 1: "a", 2: "b", 4: "d", 5: "e"}
      	var seen []any
      	var last string
      outer:
      	for number, letter := range numbers {
      		number := -number
      		delete(numbers, 2)
      		for key := range map[pair]bool{
      			{2, 1}: true, {1, 2}: true, {1, 1}: true,
      		} {
      			if key.a == 2 {
      				continue outer
      			}
      			seen = append(seen, number*key.b)
      		}
      		seen = append(seen, letter)
      	}
      	for _, last = range numbers {
      	}
      	maps.DeleteFunc(numbers, func(number int, _ string) bool { seen = append(seen, number); return number > 3 })
      	panic(fmt.Sprint(seen, " ", last, " ", keysOf(numbers)))
      }
      """
    try Data(loops.utf8).write(to: course.week.appendingPathComponent("internal/cafe/loops.go"))
    try course.replace(echo, with: "loops(); " + echo, in: server)
    let screen = try course.lab("test", "0A", "--seed", "1", "--shrink-for", "1s").unwrapped
    #expect(screen.contains("[-1 -2 -3 -6 -4 -8 -5 -10 1 3 4 5] e [1 3]"), "\(screen)")
    #expect(screen.contains("internal/cafe/loops.go:38"), "\(screen)")
  }

  @Test func `A replay has prints, fields and lines, and the last pass can be restored`() throws {
    let course = try solvedIntroduction()
    try #require(try course.lab("test").status == 0)
    try course.replace("s.numbers[request.ID]; isProcessed", with: "s.numbers[-1]; isProcessed", in: server)
    try course.replace("package cafe", with: "package cafe; import \"fmt\"", in: server)
    try course.replace(
      "s.orders = append", with: "fmt.Println(\"id\", request.ID); s.orders = append", in: server)
    try #require(try course.lab("test", "0C.once", "--seed", "1").status == 1)

    let replay = try course.lab("replay").output
    #expect(replay.contains("print: id 1") && replay.contains(/server.go:\d+/), "\(replay)")
    #expect(replay.contains("numbers") && !replay.contains("--debug"), "\(replay)")
    #expect(try course.lab("diff").output.contains("s.numbers[-1]"))
    try #require(try course.lab("restore").status == 0)
    #expect(try course.lab("test", "0C.once").status == 0)
  }

  @Test func `What Go lacks is refused`() throws {
    let course = try solvedIntroduction()
    for command in ["explore 0C", "hunt 0A", "start week2 --go", "new project --go"] {
      let result = try course.shell("\(LabProcess.executable.path) \(command)")
      #expect(
        result.status == 64 && result.unwrapped.contains(/not (available )?in Go/), "\(result.unwrapped)")
    }
  }

  @Test func `The first step of week 1 names the function to write, and then what it expected`() throws {
    let course = try GoCourse("week1")
    let node = "internal/raft/node.go"
    let place = try course.replace(
      "panic(labkit.NotImplemented{})", with: "panic(labkit.NotImplemented{ })", in: node)
    let unwritten = try course.lab("next", "--explain").unwrapped
    #expect(unwritten.contains("not implemented yet: Start") && unwritten.contains(place), "\(unwritten)")
    try course.replace("panic(labkit.NotImplemented{ })", with: "", in: node)
    let idle = try course.lab("next", "--explain").unwrapped
    #expect(idle.contains("expected a candidate in a new term") && !idle.contains(".py"), "\(idle)")
  }

  @Test func `The solution of week 1 passes the test of every step`() throws {
    setenv("LAB_GO", GoCourse.environment["LAB_GO", default: ""], 1)
    let course = try Course.containing(GoCourse("week1", solution: "week1-raft").folder)
    let suite = course.asStarted(Suites.week1)
    var passed = 0
    for step in try suite.stages.flatMap(Handout(suite, .english).steps) {
      guard case .visibleTest(let name) = step.check else { continue }
      let result = try WeekBuild(suite, in: course).runVisibleTest(name)
      if case .passed = result { passed += 1 } else { Issue.record("\(name): \(result)") }
    }
    #expect(passed >= 19)
  }
}
