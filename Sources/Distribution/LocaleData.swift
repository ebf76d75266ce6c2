import Foundation
import Platform

/// The data of ICU, the Unicode library inside Foundation.
///
/// It is 16 MB compressed, nearly all for languages that `lab` never formats text in. ICU treats an item that is all zeros
/// as missing and falls back to the root locale, and zeros take no room in an archive.
package enum LocaleData {
  private static let keptLanguages: Set<Substring> = ["en", "ko"]
  /// Word breaking, collation, transliteration, and the names of currencies, languages, regions and units.
  private static let unusedFolders: [String] = [
    "brkitr", "coll", "translit", "curr", "lang", "region", "unit",
  ]
  /// Converters, the names of characters, and the tables for detecting look-alike identifiers.
  private static let unusedEndings: [String] = [".cnv", "/unames.icu", ".cfu", "/nfkc_scf.nrm"]
  /// The magic number, the header's size and byte order, and the format "CmnD", two bytes into the data package.
  private static let signature: Data = Data([0xda, 0x27, 0x14, 0, 0, 0, 0, 0, 2, 0] + "CmnD".utf8)

  /// Overwrites the unused items in a library. A library without ICU's data package stays as it is.
  package static func blankUnusedItems(in library: inout Data) {
    for item in items(in: library) where isUnused(item.name) { library.resetBytes(in: item.bytes) }
  }

  /// Whether an item is another language's locale, or belongs to a service that `lab` does not use.
  ///
  /// Time zones and normalization are kept, because class files need them. Their encodings are converted with iconv.
  private static func isUnused(_ name: String) -> Bool {
    if unusedEndings.contains(where: name.hasSuffix)
      || unusedFolders.contains(where: { name.contains("/\($0)/") })
    {
      return true
    }
    guard let locale = name.firstMatch(of: /\/([a-z]{2,3})(_[A-Z0-9]\w*)?\.res$/) else { return false }
    return !keptLanguages.contains(locale.output.1)
  }

  /// The package's table of contents: a count, then the offsets of each item's name and data. The last item's end is unknown.
  private static func items(in library: Data) -> [(name: String, bytes: Range<Int>)] {
    guard let header = library.range(of: signature).map({ $0.lowerBound - 2 }),
      let table = library.littleEndianNumber(at: header, bytes: 2).map({ header + $0 }),
      let count = library.littleEndianNumber(at: table, bytes: 4), (1...100_000).contains(count)
    else { return [] }
    func offset(_ field: Int) -> Int? {
      library.littleEndianNumber(at: table + 4 + 4 * field, bytes: 4).map { table + $0 }
        .flatMap { $0 < library.count ? $0 : nil }
    }
    return (0..<count - 1).compactMap { index in
      guard let name = offset(2 * index), let start = offset(2 * index + 1), let end = offset(2 * index + 3),
        start <= end
      else { return nil }
      return (String(decoding: library[name...].prefix { $0 != 0 }, as: UTF8.self), start..<end)
    }
  }
}
