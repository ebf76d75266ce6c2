@_cdecl("write") public func ownWrite(_ file: Int32, _ bytes: UnsafeRawPointer?, _ count: Int) -> Int {
  count
}
