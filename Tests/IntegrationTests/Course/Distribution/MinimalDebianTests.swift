import Foundation
import TestSupport
import Testing

/// `Tests/run --system` downloads the root. `Tests/Debian/check-python` tries other releases and the autograder.
@Suite("A Debian 13 that has only Python", .needsSandbox)
struct MinimalDebianTests {
  /// Returns what the student saw.
  @discardableResult private func installAndSubmit(with file: String, home: URL) throws -> String {
    let said = try LabProcess.shell(
      "Tests/Debian/as-python-student .build/debian-13 '\(file)' '\(home.path)' --seed 1 --seeds 3",
      in: LabProcess.repository)
    try #require(said.status == 0, "\(said.output)\(said.errors)")
    #expect(said.output.contains(/(?s)✔ 0A\.echo.*✔ 1A\.elect.*src\/raft\/node\.py/), "\(said.output)")
    return said.output
  }

  @Test func `The archive passes week 0 and an election, and packs a submission`() throws {
    try installAndSubmit(with: InstalledLab.archive().path, home: Scratch.folder())
  }

  @Test func `The wheel does the same, runs pytest, and has the class's settings`() throws {
    let term = try Term(settings: "time_zone: Asia/Seoul\nweeks: {week1: {due: 2090-03-21 23:59}} # SECRET")
    let said = try InstalledLab.run(
      ["package", "--wheel", "--output", "out"], with: InstalledLab.student(), in: term.folder)
    let name = try #require(
      said.output.firstMatch(of: /out\/distributed_lab-\S+-manylinux_2_\w+\.whl/), "\(said.errors)")
    let wheel = term.path(String(name.output))
    let home = try Scratch.folder()
    #expect(try installAndSubmit(with: wheel, home: home).contains("2090-03-21 23:59"))
    #expect(
      FileManager.default.fileExists(atPath: home.path + "/tools/share/bash-completion/completions/lab"))

    // pip does not check the digests, but other installers do.
    let check = """
      import base64, csv, hashlib, sys, zipfile
      wheel = zipfile.ZipFile(sys.argv[1])
      *names, record = wheel.namelist()
      rows = {row[0]: row[1:] for row in csv.reader(wheel.read(record).decode().splitlines())}
      for name in names:
          data = wheel.read(name)
          digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).decode().rstrip('=')
          assert rows[name] == ['sha256=' + digest, str(len(data))] and b'# SECRET' not in data, name
      """
    let checked = try LabProcess.shell(
      "python3 -c \"$CHECK\" '\(wheel)'", in: home, environment: ["CHECK": check])
    #expect(checked.status == 0, "\(checked.errors)")
  }
}
