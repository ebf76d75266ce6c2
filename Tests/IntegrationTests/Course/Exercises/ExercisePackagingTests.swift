import Foundation
import TestSupport
import Testing

/// What `lab package` requires of a class's own exercise.
struct ExercisePackagingTests {
  private let exercise: NewExercise
  private let site = "lab package --site site --python --language en --settings own.yaml"

  init() throws {
    exercise = try NewExercise()
    try exercise.term.write("topics: [ids]\n", to: "own.yaml")
  }

  private func append(_ line: String, to path: String) throws {
    try exercise.write(exercise.read(path) + line + "\n", to: path)
  }

  @Test(arguments: [
    ("sed -i /context.reply/d \(NewExercise.solution)", "the solution of ids in Python does not pass"),
    ("rm -r solution", "there is no solution in exercises/ids/solution/python"),
    ("sed -i 's/, outage_ms=120_000//' checks.py", "Add outage_ms=120_000"),
    (
      "sed 's/self.count/self.n/g' \(NewExercise.solution) >starter/python/\(NewExercise.server)",
      "the starter passes IA.partitions"
    ),
    ("echo 'x = 1' >answers.py", "ids/answers.py, which the public checks do not import"),
  ])
  func `An exercise that does not work is not packaged`(edit: String, message: String) throws {
    try exercise.run("cd exercises/ids && " + edit)
    let said = try exercise.run("lab package", status: 64)
    #expect(said.contains(message) && said.contains("Nothing was written"), "\(said)")
    try exercise.run("ls lab.tar.gz", status: 2)
  }

  @Test func `A private file among the public data is named, and the data is listed once it has moved`()
    throws
  {
    try exercise.write("public", to: "data/words.txt")
    try exercise.write("answer", to: "data/hidden.json")
    try append("FIELDS = ('id', 'data')\nopen('data/words.txt')", to: "checks.py")
    // No seed reaches the second line.
    try append("open('data/words.txt')\nhidden = lambda: open('data/hidden.json')", to: "private_checks.py")
    for (command, status) in [("lab package", 64), ("lab verify ids --scenarios IA.crashes --seeds 1", 1)] {
      let said = try exercise.run(command, status: Int32(status))
      #expect(said.contains("Move it to private/hidden.json") && !said.contains("words.txt"), "\(said)")
    }
    try exercise.run("cd exercises/ids && mkdir private && mv data/hidden.json private")
    let said = try exercise.run(LabProcess.withFastCompression + "lab package")
    #expect(said.hasSuffix("data files of its checks: data/words.txt"), "\(said)")
  }

  @Test(arguments: ["open('private/oracle.txt')", "import oracle", "__import__('os').listdir('private')"])
  func `A public scenario cannot use a private file, even after the private checks have`(use: String) throws {
    for path in ["private/oracle.txt", "private/oracle.py"] { try exercise.write("", to: path) }
    try append(use, to: "private_checks.py")
    try exercise.replace("    run.cut(run.members, run.members)", with: "    " + use)
    #expect(
      try exercise.run(site, status: 64).contains(
        /checks.py:\d+: PermissionError: public checks cannot use private/))
  }

  @Test func `A page quotes the solution only with the marker, which students do not see`() throws {
    let marker = "<!-- quotes the solution -->"
    try append("```python\n" + exercise.read(NewExercise.solution) + "```", to: "README.md")
    let said = try exercise.run(site, status: 64)
    #expect(
      said.contains("README.md quotes solution/python/src/ids/server.py") && said.contains(marker), "\(said)")
    try exercise.write(marker + "\r\n" + exercise.read("README.md"), to: "README.md")
    try exercise.run(site + " && grep -rqF 'self.count * self.size' site")
    try exercise.run("! grep -r --exclude-dir=manual 'quotes the' site")
    try append(exercise.read("private_checks.py"), to: "README.md")
    #expect(try exercise.run(site, status: 64).contains("README.md has the content of private_checks.py"))
  }
}
