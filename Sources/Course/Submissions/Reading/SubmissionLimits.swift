/// How much a submission may hold. What is beyond is refused before it is read.
public struct SubmissionLimits: Sendable {
  /// The most regular files that are kept.
  public var files = 1_000
  /// The most bytes that all kept files have together.
  public var bytes = 20_000_000
  /// The most entries of an archive, those counted that are passed over.
  public var entries = 50_000
  /// The most bytes that an archive unpacks to, those counted that are passed over: a build folder may be among them.
  public var unpackedBytes = 1_000_000_000
  /// How many times larger than its archive something may be, once it is larger than a megabyte.
  ///
  /// Sources and build products were seen up to 30 times larger; a bomb of zeros is 1,000 times larger.
  public var compressionRatio = 100
  /// The largest git bundle, which may bring a long history along.
  public var bundleBytes = 100_000_000
  /// How much processor time git may use on a bundle. It is waited for four times as long, on a busy machine.
  public var bundleSeconds = 30
  /// The most archives inside a submission that are opened. They share the limits above with it.
  public var innerArchives = 8

  public init() {}

  /// Throws if so many unpacked bytes are too many for so many packed ones.
  func check(unpacked: Int, from packed: Int) throws(SubmissionRefusal) {
    guard unpacked <= unpackedBytes else { throw .unpacksTooLarge(most: unpackedBytes) }
    guard unpacked <= 1_000_000 || unpacked / compressionRatio <= packed else {
      throw .compressedTooMuch(most: compressionRatio)
    }
  }
}
