import Foundation
import TestSupport
import Testing

@Suite("lab install")
struct InstallTests {
  @Test func `An installed lab builds the solution without a checkout, and keeps it private`() throws {
    let prefix = try InstalledLab.instructor()
    let cache = try Scratch.folder()
    let said = try InstalledLab.run(
      ["verify", "week0", "--soak", "--scenarios", "0A.echo", "--seeds", "2"], with: prefix,
      in: Scratch.folder(), environment: ["XDG_CACHE_HOME": cache.path])
    #expect(said.status == 0 && said.output.contains("1 of 1 passed"), "\(said.output)\(said.errors)")
    #expect(!said.errors.contains("compiling LabKit"))
    for folder in [prefix.path + "/share/lab-instructor", cache.path + "/lab/solutions"] {
      #expect(try FileManager.default.attributesOfItem(atPath: folder)[.posixPermissions] as? Int == 0o700)
    }
  }

  @Test func `A student installs from the archive, and again over that installation`() throws {
    let home = try Scratch.folder()
    let prefix = home.appendingPathComponent(".local")
    for source in [try InstalledLab.student(), prefix] {
      let said = try InstalledLab.run(["install"], with: source, in: home, environment: ["HOME": home.path])
      #expect(said.status == 0 && said.output.contains("export PATH=\(prefix.path)/bin:"), "\(said.errors)")
    }
    #expect(
      try FileManager.default.contentsOfDirectory(atPath: prefix.path).sorted() == ["bin", "lib", "share"])
    #expect(!FileManager.default.fileExists(atPath: prefix.path + "/share/lab-instructor"))
    let doctor = try InstalledLab.run(["doctor"], with: prefix, in: home)
    #expect(doctor.status == 0, "\(doctor.output)")
    #expect(doctor.output.contains(/✔ LabKit +precompiled/), "\(doctor.output)")
    #expect(doctor.output.contains("\(prefix.path)/lib/lab"), "\(doctor.output)")
  }

  @Test func `Installing needs no compiler, so that lab doctor is there to say what is missing`() throws {
    let home = try Scratch.folder()
    let environment = ["HOME": home.path, "PATH": home.path]
    let said = try InstalledLab.run(
      ["install"], with: InstalledLab.student(), in: home, environment: environment)
    #expect(said.status == 0, "\(said.errors)")
    let doctor = try InstalledLab.run(
      ["doctor", "--swift"], with: home.appendingPathComponent(".local"), in: home, environment: environment)
    #expect(doctor.status == 1 && doctor.output.contains("no `swift` on the PATH"), "\(doctor.output)")
  }
}
