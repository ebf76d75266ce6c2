// swift-tools-version: 6.1
import PackageDescription

// Commands that call others, stories and pictures of one run, and tests that wait for their programs gain less from being
// optimised than that takes.
let unoptimised: [SwiftSetting] = [.unsafeFlags(["-Onone"], .when(configuration: .release))]

// What judges runs looks at every event of them. Debug builds check that nothing is changed while it is read; to check that in
// release builds as well took nearly a third of the judge's time.
let judging: [SwiftSetting] = [
  .unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release))
]

let package = Package(
  name: "distributed-lab",
  products: [.executable(name: "lab", targets: ["lab"])],
  dependencies: [
    .package(path: "Labs/LabKit"),
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.5.0"),
    .package(url: "https://github.com/groue/GRDB.swift", from: "7.0.0"),
    .package(url: "https://github.com/jpsim/Yams", from: "6.0.0"),
    .package(url: "https://github.com/apple/swift-collections", from: "1.1.0"),
    .package(url: "https://github.com/apple/swift-nio", from: "2.80.0"),
  ],
  targets: [
    .executableTarget(
      name: "lab",
      dependencies: [
        "Weeks", "Verification", "Sessions", "Grading", "Cluster", "Reports", "Runner", "Records", "Checkers",
        "Histories", "Platform",
        .product(name: "ArgumentParser", package: "swift-argument-parser"),
      ], swiftSettings: unoptimised),
    .target(
      name: "Weeks",
      dependencies: [
        "Checkers", "Cluster", "Grading", "Platform", "Reports", "Runner",
        .product(name: "LabKit", package: "LabKit"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
      ], swiftSettings: judging),
    .target(
      name: "Verification",
      dependencies: [
        "Checkers", "Grading", "Platform", "Records", "Reports", "Runner", "Sessions",
        .product(name: "LabKit", package: "LabKit"),
      ], swiftSettings: unoptimised),
    .target(
      name: "Sessions",
      dependencies: [
        "Checkers", "Histories", "Platform", "Records", "Reports", "Runner",
        .product(name: "LabKit", package: "LabKit"),
      ], swiftSettings: unoptimised),
    .target(name: "Checkers", swiftSettings: judging),
    .target(name: "Histories", dependencies: ["Checkers"], exclude: ["HISTORY.md"]),
    .target(
      name: "Runner",
      dependencies: [
        "CourseFiles", "Checkers", "Platform", .product(name: "LabKit", package: "LabKit"),
      ],
      swiftSettings: judging),
    .executableTarget(name: "checkers-benchmark", dependencies: ["Checkers", "Histories", "Platform"]),
    .target(
      name: "Platform", dependencies: ["LinuxCalls", .product(name: "LabKit", package: "LabKit")],
      exclude: ["LinuxCalls"], swiftSettings: judging),
    .target(name: "LinuxCalls", path: "Sources/Platform/LinuxCalls"),
    .systemLibrary(name: "CZlib"),
    .target(
      name: "Grading",
      dependencies: [
        "CourseFiles", "CZlib", "Platform", "Records", "Runner", "Reports",
        .product(name: "LabKit", package: "LabKit"), .product(name: "Yams", package: "Yams"),
      ],
      exclude: ["Exports/SCHEMA.md"]),
    .target(
      name: "Cluster",
      dependencies: [
        "Checkers", "CourseFiles", "Platform", "Reports", "Runner",
        .product(name: "LabKit", package: "LabKit"),
        .product(name: "HeapModule", package: "swift-collections"),
        .product(name: "NIOCore", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
      ],
      exclude: ["INTERFACE.md"]),
    .target(
      name: "Reports",
      dependencies: [
        "Checkers", "CourseFiles", "Platform", "Runner", "Records",
        .product(name: "LabKit", package: "LabKit"),
      ],
      exclude: ["SCHEMA.md", "Pictures/SCHEMA.md"], swiftSettings: unoptimised),
    .target(
      name: "Records", dependencies: ["CZlib", "Platform", .product(name: "GRDB", package: "GRDB.swift")]),
    // What students receive travels as a resource beside the executable.
    .target(
      name: "CourseFiles", dependencies: ["Platform"],
      path: "Labs",
      sources: ["CourseFiles.swift"],
      resources: [
        .copy("LabKit"), .copy("week1-raft"), .copy("week2-store"), .copy("week3-events"),
        .copy("week4-chaos"), .copy("Manual"), .copy("Pages"),
      ]),
    // All tests are linked into one program, and this with them.
    .target(name: "TemporaryFolder", path: "Tests/TemporaryFolder"),
    .testTarget(name: "CheckersTests", dependencies: ["Checkers", "Weeks", "TemporaryFolder"]),
    .testTarget(
      name: "GradingTests",
      dependencies: ["Checkers", "CZlib", "Grading", "Records", "Runner", "Weeks"],
      // Submissions that do their worst: built in a sandbox.
      exclude: ["Hostile/Nodes", "Hostile/Submissions"], swiftSettings: unoptimised),
    .testTarget(
      name: "ClusterTests",
      dependencies: [
        "Checkers", "Cluster", "Weeks", .product(name: "LabKit", package: "LabKit"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ], swiftSettings: unoptimised),
    .testTarget(name: "HistoriesTests", dependencies: ["Checkers", "Histories"], swiftSettings: unoptimised),
    .testTarget(
      name: "RecordsTests", dependencies: ["Records", .product(name: "GRDB", package: "GRDB.swift")],
      swiftSettings: unoptimised),
    .testTarget(
      name: "ArchitectureTests",
      dependencies: ["Checkers", "Grading", "Records", "Reports", "Runner", "Sessions", "Weeks"],
      swiftSettings: unoptimised),
    // The executable itself, from the outside.
    .testTarget(
      name: "LabTests",
      dependencies: [
        "lab", "Cluster", "Records", "Runner", "Weeks", .product(name: "GRDB", package: "GRDB.swift"),
        .product(name: "NIOHTTP1", package: "swift-nio"),
        .product(name: "NIOPosix", package: "swift-nio"),
      ],
      exclude: ["Help", "Releases"], swiftSettings: unoptimised),
    .testTarget(
      name: "ReportsTests",
      dependencies: [
        "Checkers", "Reports", "Runner", "Weeks", .product(name: "LabKit", package: "LabKit"),
      ],
      exclude: ["Screens"], swiftSettings: unoptimised),
    .testTarget(
      name: "RunnerTests",
      dependencies: ["Checkers", "Runner", "Weeks", .product(name: "LabKit", package: "LabKit")],
      swiftSettings: unoptimised),
  ],
  swiftLanguageModes: [.v6]
)
