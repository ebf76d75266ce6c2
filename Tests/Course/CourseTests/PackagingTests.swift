import Distribution
import Foundation
import Testing

struct PackagingTests {
  @Test(arguments: [
    ("libc.so.6", "GLIBC_2.2.5 GLIBC_2.34 GLIBC_2.9 GLIBCXX_3.4.9 GLIBCXX_3.4.29", "manylinux_2_34"),
    ("ld-linux-aarch64.so.1", "GLIBC_2.34 GLIBCXX_3.4.30", "manylinux_2_35"),
    ("libc.so.6", "GLIBC_2.34 GLIBC_ABI_DT_RELR", "manylinux_2_36"),
    ("libc.so.6", "GLIBC_2.38 GLIBCXX_3.4.32", "manylinux_2_39"),
    ("libc.so.6", "GLIBC_2.34 GLIBCXX_3.4.99", "linux"), ("libc.so.6", "GLIBC_2.34 GLIBC_PRIVATE", "linux"),
    ("libxml2.so.2", "GLIBC_2.34", "linux"),
  ])
  func `A wheel's tag promises no more than its binaries allow`(
    library: String, versions: String, tag: String
  ) {
    let requirements = SystemRequirements(
      processor: .arm64, libraries: [library], versions: versions.components(separatedBy: " "))
    #expect(requirements.wheelTag == tag + "_aarch64")
  }

  @Test func `A wheel's version rises with the time of packaging`() {
    let versions = [1_798_761_599.0, 1_798_761_600].map {
      Wheel(InstallTree(completions: [:]), packagedAt: Date(timeIntervalSince1970: $0)).version
    }
    #expect(versions.map { $0.drop { $0 != "p" } } == ["post20261231235959", "post20270101000000"])
  }

  @Test(arguments: [
    ("090f2ce", true), ("090f2ce1ab", true), ("090f2ce2", false), ("090f2ce1-modified", false), ("", false),
    ("unknown", false),
  ])
  func `Commits are compared at any length of their ids`(commit: String, isSame: Bool) {
    #expect(SourceCommit.areEqual("090f2ce1", commit) == isSame)
  }
}
