import Foundation
import Testing

@Suite("lab install", .tags(.slow), .enabled(if: runsSlowTests))
struct InstallTests {
  @Test func `An installed lab builds the solution without a checkout, and keeps it private`() throws {
    let prefix = try InstalledLab.instructor.get()
    let cache = try InstalledLab.emptyFolder()
    let said = try InstalledLab.run(
      ["verify", "week1", "--soak", "--scenarios", "1A.elect", "--seeds", "2"], with: prefix,
      in: InstalledLab.emptyFolder(), environment: ["XDG_CACHE_HOME": cache.path])
    #expect(said.status == 0 && said.output.contains("1 of 1 passed"), "\(said.output)\(said.errors)")
    #expect(!said.errors.contains("compiling LabKit"))
    for folder in [prefix.path + "/share/lab-instructor", cache.path + "/lab/solutions"] {
      #expect(try FileManager.default.attributesOfItem(atPath: folder)[.posixPermissions] as? Int == 0o700)
    }
  }

  @Test func `A student installs from the archive, and again over that installation`() throws {
    let home = try InstalledLab.emptyFolder()
    let prefix = home.appendingPathComponent(".local")
    for source in [try InstalledLab.student.get(), prefix] {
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

  @Test func `Another program named lab is not replaced`() throws {
    let other = try InstalledLab.script(named: "lab", "echo other")
    let prefix = other.deletingLastPathComponent().deletingLastPathComponent()
    let said = try LabProcess.run("install", "--prefix", prefix.path, in: prefix)
    #expect(said.status == 64 && said.errors.contains("is not part of an installed lab"), "\(said.errors)")
    #expect(try String(contentsOf: other, encoding: .utf8).contains("echo other"))
  }
}
