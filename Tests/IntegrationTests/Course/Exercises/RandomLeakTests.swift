import Foundation
import LabKit
import TestSupport
import Testing

/// Exercises whose secrets are in random places, and are named in random ways.
struct RandomLeakTests {
  private struct Author {
    let term: Term
    let name: String
    var random: RandomStream
    /// What was done, for a failure's message.
    var notes: [String] = []

    private func read(_ path: String) -> String { (try? term.read("exercises/\(name)/\(path)")) ?? "" }

    func append(_ text: String, to path: String) throws {
      try term.write(read(path) + text + "\n", to: "exercises/\(name)/\(path)")
    }

    /// Adds a file that only the private checks use. Returns whether it is in the private folder.
    mutating func addSecret(_ number: Int) throws -> Bool {
      let folder = random.element(of: ["private/", "private/", "private/", "private/", "data/", "data/", ""])
      let kind = random.element(of: ["py", "txt", "txt", "svg"])
      let isModule = kind == "py" && folder != "data/"
      let path = folder + (isModule ? "" : random.element(of: ["", "cases/"])) + "hidden\(number).\(kind)"
      try append("VALUE = 'TOP-SECRET-\(name)-\(number)'", to: path)
      let opening = random.element(of: [
        "open('\(path)').read()", "open(f'\(path.replacing("hidden", with: "{chr(104)}idden"))').read()",
        "(__import__('pathlib').Path(__file__).parent / '\(path)').read_text()",
      ])
      let use = isModule ? "import hidden\(number)" : opening
      let inScenario = """
        @server.goal("Hidden \(number)")
        def hidden_goal_\(number)(run):
            "It holds."
            \(use)
            return True
        """
      let code = random.element(of: [use, inScenario])
      try append(code, to: "private_checks.py")
      let mention = random.element(of: [
        ("checks.py", "# The private scenarios compare with \"\(path)\"."),
        (
          "checks.py",
          "FIELDS = (\"id\", \"data\", \"private\", \"\(path.split(separator: "/").last ?? "")\")"
        ),
        ("checks.py", "\"\"\"\nimport hidden\(number)\n\"\"\""), ("README.md", "![the answer](\(path))"),
      ])
      try append(mention.1, to: mention.0)
      notes += [path, code, mention.1]
      return folder == "private/"
    }

    mutating func quoteSolution() throws {
      let lines = read("solution/python/src/\(name)/server.py").split(separator: "\n")
      let prefix = random.element(of: ["", "    ", "> ", "+"])
      let pages = random.element(of: [
        ["README.md"], ["Handout/staff.md"], ["README.ko.md"], ["README.md", "Hints/extra.md"],
      ])
      for (index, page) in pages.enumerated() {
        let part = lines.indices.filter { $0 % pages.count == index }.map { prefix + lines[$0] }
        try append((["```python"] + part + ["```"]).joined(separator: "\n"), to: page)
      }
      notes += ["the solution after \"\(prefix)\" in \(pages)"]
    }
  }

  @Test(arguments: 1...Sweep.count(5, in: "shards", sample: 1))
  func `No secret is in any output, or packaging stops`(seed: Int) throws {
    let term = Term(in: try Scratch.folder())
    var packaged: [String] = []
    let names = "bcdefhijkl".map { "\($0)ids" }
    for (index, name) in names.enumerated() {
      try term.lab("new \(name) --exercise")
      var author = Author(term: term, name: name, random: RandomStream(seed: UInt64(100 * seed + index)))
      try author.append("open('data/words.txt').read()", to: "checks.py")
      try author.append("PUBLIC-\(name)", to: "data/words.txt")
      var isCorrect = try [1, 2].map { try author.addSecret($0) }.allSatisfy(\.self)
      if index % 4 == 3 {
        try author.quoteSolution()
        isCorrect = false
      }
      // One refusal stops a whole class, so each exercise is tried alone first, with the quickest output.
      try term.write("topics: [\(name)]\n", to: "course.yaml")
      let trial = try LabProcess.run(
        "package", "--site", "trial", "--python", "--language", "en", in: term.folder)
      #expect(trial.status == (isCorrect ? 0 : 64), "\(name): \(author.notes) \(trial.errors)")
      if trial.status == 0 { packaged.append(name) }
    }
    try #require(!packaged.isEmpty)

    try term.write("topics: [\(packaged.joined(separator: ", "))]\n", to: "course.yaml")
    try term.write("id,code\nana,AAAAA-BBBBB\n", to: "join-codes.csv")
    let package = LabProcess.withFastCompression + "'\(LabProcess.executable.path)' package"
    try term.shell(
      """
      set -e
      mkdir out out/archive out/wheel
      \(package) --output lab.tar.gz && tar -xf lab.tar.gz -C out/archive
      \(package) --wheel && python3 -m zipfile --extract *.whl out/wheel
      \(package) --site out/site --python
      \(package) --server out/hub --python && tar -xf out/hub/lab.tar.gz -C out/hub
      """)
    #expect(
      try term.shell(
        "grep -rlF -e TOP-SECRET -e 'self.count * self.size' -e 'disk.get(&quot;count' out; true") == "")
    #expect(try term.shell("grep -rl --include=words.txt PUBLIC- out | wc -l") == "\(3 * packaged.count)\n")
  }
}
