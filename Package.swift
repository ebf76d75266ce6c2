// swift-tools-version: 6.2
import PackageDescription

// Most tests wait for other programs, so optimising them would only lengthen the build.
let unoptimised: [SwiftSetting] = [.unsafeFlags(["-Onone"], .when(configuration: .release))]

// For `Tests/run --quick`, which uses a debug build. Its slowest tests spend their time in these targets: figures.md in the
// manual has the gain of each.
let optimisedInDebug: [SwiftSetting] = [
  .unsafeFlags(
    ["-O", "-whole-module-optimization", "-num-threads", "2", "-disable-batch-mode", "-enable-default-cmo"],
    .when(configuration: .debug))
]

// For the modules that handle every event or state in `lab bench`. There, run-time exclusivity checks took 23 % (Runner) and 6 %
// (Week1) of lab's processor time, and in the other weeks under 1 % each. Debug builds keep the checks.
let uncheckedExclusivity: [SwiftSetting] = [
  .unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release))
]

// A module per week, so that they compile in parallel and cannot depend on each other.
let weeks: [String] = ["Week0", "Week1", "Week2", "Week3", "Week4", "Byzantine"]
let weekTargets: [Target] = weeks.map { week in
  .target(
    name: week,
    dependencies: [
      "WeekSupport", "Checkers", "Cluster", "Histories", "LabKit", "Platform", "Reports", "Runner",
      .product(name: "NIOHTTP1", package: "swift-nio"),
    ], path: "Sources/Weeks/\(week)", swiftSettings: week == "Week1" ? uncheckedExclusivity : [])
}

let package = Package(
  name: "distributed-lab",
  products: [.executable(name: "lab", targets: ["lab"])],
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.5.0"),
    .package(url: "https://github.com/groue/GRDB.swift", from: "7.0.0"),
    .package(url: "https://github.com/jpsim/Yams", from: "6.0.0"),
    .package(url: "https://github.com/apple/swift-collections", from: "1.1.0"),
    .package(url: "https://github.com/apple/swift-nio", from: "2.80.0"),
  ],
  targets: weekTargets + [
    .executableTarget(
      name: "lab",
      dependencies: [
        "Weeks", "Verification", "Sessions", "Grader", "Cluster", "Reports", "Runner", "Records", "Checkers",
        "Histories", "Platform", "Distribution", "Projects", "Explorer",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ]),
    .target(
      name: "Projects",
      dependencies: ["Checkers", "Cluster", "LabKit", "Platform", "Reports", "Runner", "WeekSupport"]),
    .target(
      name: "Weeks", dependencies: weeks.map { .target(name: $0) } + ["WeekSupport", "Grades", "Runner"],
      exclude: weeks + ["Shared"]),
    .target(
      name: "WeekSupport", dependencies: ["Checkers", "Cluster", "LabKit", "Platform", "Runner"],
      path: "Sources/Weeks/Shared"),
    .target(
      name: "Verification",
      dependencies: [
        "Checkers", "Explorer", "Intake", "Platform", "Records", "Reports", "Runner", "Sessions",
        "LabKit",
      ]),
    .target(
      name: "Distribution",
      dependencies: ["CourseFiles", "Platform", "Records", "Reports", "Runner", "Sessions"]),
    .target(
      name: "Sessions",
      dependencies: [
        "Checkers", "Explorer", "Grades", "Histories", "Platform", "Records", "Reports", "Runner",
        "Submissions",
        "LabKit",
      ]),
    .target(name: "LabKit", path: "Labs/LabKit/Sources/LabKit", swiftSettings: optimisedInDebug),
    .target(
      name: "Explorer", dependencies: ["Checkers", "LabKit", "Platform", "Runner"],
      swiftSettings: uncheckedExclusivity),
    .target(name: "Localization"),
    .target(name: "Checkers", dependencies: ["Localization"], swiftSettings: optimisedInDebug),
    .target(name: "Histories", dependencies: ["Checkers"]),
    .target(
      name: "Runner",
      dependencies: [
        "CourseFiles", "Checkers", "Platform", "LabKit",
      ], swiftSettings: uncheckedExclusivity),
    .executableTarget(
      name: "checkers-benchmark", dependencies: ["Checkers", "Histories", "Platform"]),
    .target(
      name: "Platform", dependencies: ["LinuxCalls", "LabKit", "Localization"],
      exclude: ["LinuxCalls"]),
    .target(name: "LinuxCalls", path: "Sources/Platform/LinuxCalls"),
    .systemLibrary(name: "CZlib"),
    .target(
      name: "Grader",
      dependencies: [
        "CourseFiles", "Exports", "Grades", "Intake", "LabKit", "Platform", "Records", "Registrar", "Reports",
        "Runner", "Submissions",
      ]),
    .target(
      name: "Exports",
      dependencies: [
        "Grades", "Intake", "Localization", "Platform", "Records", "Registrar", "Reports", "Runner",
        "Submissions",
      ]),
    .target(
      name: "Registrar", dependencies: ["Grades", "Intake", "Platform", "Records", "Reports", "Runner"]),
    .target(
      name: "Intake",
      dependencies: [
        "Grades", "LabKit", "Platform", "Records", "Runner", "Submissions",
        .product(name: "Yams", package: "Yams"),
      ]),
    .target(
      name: "Grades",
      dependencies: ["Platform", "Records", "Reports", "Runner", .product(name: "Yams", package: "Yams")]),
    .target(name: "Submissions", dependencies: ["CourseFiles", "CZlib", "Platform", "Records", "Runner"]),
    .target(
      name: "Cluster",
      dependencies: [
        "Checkers", "CourseFiles", "CZlib", "Histories", "Platform", "Reports", "Runner",
        "LabKit",
        .product(name: "HeapModule", package: "swift-collections"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
      ]),
    .target(
      name: "Reports",
      dependencies: [
        "Checkers", "CourseFiles", "Localization", "Platform", "Runner", "Records",
        "LabKit",
      ]),
    .target(
      name: "Records",
      dependencies: [
        "CZlib", "Platform", .product(name: "GRDB", package: "GRDB.swift"),
        .product(name: "Yams", package: "Yams"),
      ]),
    // What students receive travels as a resource beside the executable.
    .target(
      name: "CourseFiles", dependencies: ["Platform"],
      path: "Labs",
      exclude: ["install", "setup.sh"],
      sources: ["CourseFiles.swift"],
      resources: [
        .copy("LabKit"), .copy("Python"), .copy("week0-lost-reply"), .copy("week1-raft"),
        .copy("week2-store"),
        .copy("week3-events"), .copy("project"),
        .copy("week4-chaos"), .copy("byzantine-faults"), .copy("Manual"), .copy("Messages"), .copy("Pages"),
      ]),
    // All tests are linked into one program, and this with them.
    .target(name: "TemporaryFolder", path: "Tests/TemporaryFolder"),
    .target(
      name: "TestSupport",
      dependencies: ["Grader", "Registrar", "LabKit", "Platform", "Records", "Reports", "Runner", "Weeks"],
      path: "Tests/Support", swiftSettings: unoptimised),
    .target(name: "CheckerSupport", dependencies: ["Checkers"], path: "Tests/CheckerSupport"),
    .testTarget(
      name: "CheckersTests", dependencies: ["Checkers", "CheckerSupport", "TemporaryFolder"],
      swiftSettings: optimisedInDebug),
    .testTarget(
      name: "WeeksTests", dependencies: ["Checkers", "CheckerSupport", "LabKit", "Runner", "Weeks"],
      swiftSettings: unoptimised),
    .testTarget(
      name: "GradingTests",
      dependencies: [
        "Checkers", "CZlib", "Grader", "Records", "Runner", "TestSupport", "Verification", "Weeks",
      ],
      swiftSettings: unoptimised),
    .testTarget(
      name: "ClusterTests",
      dependencies: [
        "Checkers", "Cluster", "Weeks", "LabKit",
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ], swiftSettings: unoptimised),
    .testTarget(
      name: "HistoriesTests", dependencies: ["Checkers", "Histories", "TestSupport"],
      swiftSettings: unoptimised),
    .testTarget(
      name: "RecordsTests",
      dependencies: ["Records", "TestSupport", .product(name: "GRDB", package: "GRDB.swift")],
      swiftSettings: unoptimised),
    .testTarget(
      name: "ArchitectureTests", dependencies: ["Localization", "TestSupport", "Weeks"],
      swiftSettings: unoptimised),
    // The executable itself, from the outside.
    .testTarget(
      name: "LabTests",
      dependencies: [
        "lab", "Grader", "Records", "Runner", "TestSupport", "Weeks",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ],
      exclude: ["Help", "Releases"], swiftSettings: unoptimised),
    .testTarget(
      name: "ReportsTests",
      dependencies: ["Checkers", "LabKit", "Reports", "Runner", "TestSupport", "Weeks"],
      exclude: ["Cases", "Screens"], swiftSettings: unoptimised),
    .testTarget(
      name: "RunnerTests",
      dependencies: [
        "Checkers", "LabKit", "Reports", "Runner", "Sessions", "TestSupport", "Verification", "Weeks",
      ], swiftSettings: unoptimised),
    // Every test that needs a compiler, a sandbox, a browser or a server. `Tests/run --quick` runs the other targets.
    .testTarget(
      name: "IntegrationTests",
      dependencies: [
        "lab", "Checkers", "Cluster", "Distribution", "Grader", "LabKit", "Records", "Reports", "Runner",
        "Sessions",
        "TestSupport", "Verification", "Weeks",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
        .product(name: "GRDB", package: "GRDB.swift"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ],
      // Hostile student code, which the tests build in a sandbox.
      exclude: ["Hostile/Nodes", "Hostile/Submissions"], swiftSettings: unoptimised),
  ],
  swiftLanguageModes: [.v6]
)
