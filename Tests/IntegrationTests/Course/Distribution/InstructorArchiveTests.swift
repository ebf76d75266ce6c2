import Foundation
import Platform
import TestSupport
import Testing

@Suite("lab package --instructor")
struct InstructorArchiveTests {
  @Test func `The archive alone installs a lab that shows the manual's failure, on a machine without Swift`()
    throws
  {
    let (folder, tools) = try (Scratch.folder(), Scratch.folder())
    let packed = try InstalledLab.shell(
      LabProcess.withFastCompression + "lab package --instructor && tar -xf lab-instructor.tar.gz",
      with: InstalledLab.instructor(), in: folder
    )
    try #require(packed.status == 0, "\(packed.errors)")
    for (path, mode) in ["lab-instructor.tar.gz": 0o600, "lab-instructor/share/lab-instructor": 0o700] {
      let attributes = try FileManager.default.attributesOfItem(atPath: "\(folder.path)/\(path)")
      #expect(attributes[.posixPermissions] as? Int == mode, "\(path)")
    }

    let unpacked = folder.appendingPathComponent("lab-instructor")
    let environment = ["HOME": folder.path, "PATH": tools.path]
    let installed = try InstalledLab.run(["install"], with: unpacked, in: folder, environment: environment)
    try #require(installed.status == 0, "\(installed.errors)")
    try FileManager.default.removeItem(at: unpacked)
    func lab(_ arguments: String...) throws -> LabProcess.Result {
      try InstalledLab.run(
        arguments, with: folder.appendingPathComponent(".local"), in: folder, environment: environment)
    }
    #expect(try lab("--version").output == LabProcess.run("--version", in: folder).output)
    #expect(try lab("--help").output.contains("INSTRUCTOR SUBCOMMANDS"))

    let demo = try lab("demo")
    #expect(demo.status == 0, "\(demo.errors)")
    #expect(
      demo.output.contains(/(?s)1C\.votes failed.*The fix.*\n\+ .*persist.*✔ 1C\.votes.*lab start week0/))
    let path = String(try #require(demo.output.firstMatch(of: /\/\S*lab-demo-\S*\.html/)).output)
    let diagram = try String(contentsOfFile: path, encoding: .utf8)
    #expect(diagram.contains("voted_for") && !diagram.contains(#""pieces""#), "no line of the solution")
    for (heading, page) in [
      ("A failure", "README.md"), ("Debugging a failure", "Labs/Manual/Student/student-guide.md"),
    ] {
      let screen = try #require(try ConsoleStep.all(under: heading, in: page).first)
      #expect(screen.lines.count > 10)
      try screen.requireLines(in: demo.output)
    }
  }
}
