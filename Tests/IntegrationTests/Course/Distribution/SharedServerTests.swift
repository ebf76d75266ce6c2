import Foundation
import StudentCommands
import TestSupport
import Testing

/// What needs no JupyterHub. `Tests/Server/check` tries the rest.
@Suite("The shared server's folder and addresses")
struct SharedServerTests {
  private static let jupyter: String = "https://lab.example/user/ana/"

  @Test func `The folder is private, and has the class as data`() throws {
    let folder = try Scratch.folder()
    let codes = "\u{FEFF}Name;ID;Code\r\nAna;'=$(x);7K2MD-9XQ4R\r\n;;\r\n민준;김민준;AAAAA-BBBBB\r\n"
    try Data(codes.utf8).write(to: folder.appendingPathComponent("join-codes.csv"))
    let settings =
      "time_zone: UTC\nprogramming_languages: [python]\nweeks:\n  week2:\n    due: 2027-03-21 23:59\n"
    try Data(settings.utf8).write(to: folder.appendingPathComponent("course.yaml"))
    try #require(try LabProcess.shell("mkdir hub && touch hub/setup hub/class.json", in: folder).status == 0)

    let said = try LabProcess.shell(
      LabProcess.withFastCompression + "'\(LabProcess.executable.path)' package --server hub --language ko",
      in: folder)
    try #require(said.status == 0, "\(said.errors)")
    #expect(said.output.contains("for 2 participants") && said.output.contains("sudo hub/setup"))
    // The setup script's own reader says what it finds.
    let reader = """
      from pathlib import Path
      from lab_server.classroom import Classroom
      c = Classroom.read(Path('class.json'))
      print(c.join_url, c.language, c.weeks)
      for account, person in c.participants.items():
          print(account, person.id, person.has_code('7k2md 9xq4r'))
      """
    let read = try LabProcess.shell(
      "cd hub && python3 -B -X utf8 -c \"$READER\"", in: folder, environment: ["READER": reader])
    let expected = """
      http://127.0.0.1:8700 ko {'week0': 'python', 'week2': 'python'}
      lab-x-ac1be42b =$(x) True
      lab-0b46d03b 김민준 False

      """
    #expect(read.output == expected, "\(read.errors)")
    #expect(try LabProcess.shell("stat -c %a hub hub/class.json", in: folder).output == "700\n600\n")
    let help = try LabProcess.shell(
      "cd hub && sha256sum --check lab.tar.gz.sha256 && ./setup --help", in: folder)
    #expect(help.status == 0 && help.output.contains("--remove"), "\(help.errors)")
  }

  @Test func `The search for readable solutions would find this repository's`() throws {
    let search = """
      from fnmatch import fnmatch
      from glob import glob
      from lab_server.trial import SECRETS
      print(any(fnmatch(path, secret) for path in glob('../../Solutions/*') for secret in SECRETS))
      """
    let result = try LabProcess.shell(
      "cd Labs/Server && python3 -B -c \"$SEARCH\"", in: LabProcess.repository,
      environment: ["SEARCH": search])
    #expect(result.output == "True\n", "\(result.errors)")
  }

  @Test func `A failure's page and a handout's diagrams are printed as addresses`() throws {
    let course = try PythonCourse("week0")
    try course.insert("return", before: "context.send(EchoResponse", in: "src/cafe/server.py")
    let environment = [BrowserAddress.variable: Self.jupyter, "HOME": course.folder.path]
    let test = try LabProcess(
      ["test", "0A", "--seeds", "1", "--shrink-for", "0s"], in: course.week, environment: environment
    ).wait()
    let page = try #require(
      test.output.firstMatch(of: /see: +https:\/\/lab\.example\/user\/ana\/files\/(\S+),/), "\(test.output)")
    #expect(FileManager.default.fileExists(atPath: "\(course.folder.path)/\(page.1)"))
    let handout = try LabProcess(["read", "1C"], in: course.folder, environment: environment).wait()
    #expect(handout.output.contains(Self.jupyter + "files/.lab/pictures/1C.1.html"))
  }

  @Test func `Only what Jupyter serves gets an address`() {
    let home = URL(fileURLWithPath: "/srv/ana")
    let shared = BrowserAddress(jupyter: Self.jupyter, home: home)
    #expect(shared.of(path: "/srv/ana/a (1)/#.html") == Self.jupyter + "files/a%20%281%29/%23.html")
    #expect(shared.of(path: "/srv/anabel/a.html") == "/srv/anabel/a.html")
    #expect(shared.of(port: 8_080) == Self.jupyter + "proxy/8080/")
    #expect(shared.proxyOrigin == "https://lab.example")
    for value in [nil, "", "lab.example"] {
      let laptop = BrowserAddress(jupyter: value, home: home)
      #expect(laptop.of(path: "/srv/ana/a.html") == "/srv/ana/a.html")
      #expect(laptop.of(port: 8_080) == "http://localhost:8080/" && laptop.proxyOrigin == nil)
    }
  }
}
