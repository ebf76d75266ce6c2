// swift-tools-version: 6.0
import PackageDescription

let package = Package(
  name: "byzantine",
  dependencies: [.package(path: "../.lab/LabKit")],
  targets: [
    // Your code. Add files as you like.
    .target(name: "Agreement", dependencies: ["LabKit"]),
    // What `lab` runs. Leave it as it is.
    .executableTarget(name: "byzantine-node", dependencies: ["Agreement", "LabKit"]),
    .testTarget(name: "AgreementTests", dependencies: ["Agreement", "LabKit"]),
  ],
  swiftLanguageModes: [.v6]
)
