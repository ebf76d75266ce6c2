import Foundation
import TestSupport
import Testing

struct OutputSafetyTests {
  @Test func `The gradebook and its outputs are private, and an older readable one gets a warning`() throws {
    let term = try Term()
    try term.submit("ana", at: "2020-09-01")
    for output in [
      "--export csv grades.csv", "--report class.html", "--feedback pages", "--jplag copies --week week1",
    ] {
      let printed = try term.lab("gradebook " + output)
      #expect(!printed.contains("chmod") && !printed.contains(/\b1 \w+s are/), "\(printed)")
    }
    #expect(
      try term.shell("stat -c %a gradebook.sqlite grades.csv class.html pages copies")
        == "600\n600\n600\n700\n700\n")
    try term.shell("chmod 644 gradebook.sqlite && echo 'free_days: 1' >> course.yaml")
    let printed = try term.lab("gradebook")
    #expect(
      printed.contains("chmod o= gradebook.sqlite") && printed.contains("but no grade has"), "\(printed)")
  }

  @Test func `No output option replaces a file of another kind`() throws {
    let term = try Term()
    try term.lab("start week0 --python")
    try term.write("{:type :invoke, :process 0, :f :read, :value nil}\n", to: "history.edn")
    let files = [
      "notes.md": "# My notes\n", "index.html": "<!doctype html>\n<p>Mine", "package.json": "{\"name\": 1}",
    ]
    for (name, content) in files {
      for line in [
        "test --junit", "gradebook --export json", "gradebook --report",
        "check-history history.edn --model register --html",
      ] {
        try term.write(content, to: name)
        #expect(
          try term.lab("\(line) \(name)", status: 64).contains("never overwritten")
            && term.read(name) == content)
      }
    }
    for _ in 1...2 { try term.lab("gradebook --report class.html") }
  }
}
