import GRDB

/// Gradebook 9: the uploads that it has, and whom each file names.
extension GradebookSchema {
  static func addReceipts(to database: Database) throws {
    try database.execute(
      sql: """
        -- An upload to lab serve whose intake is complete. The time is NULL for uploads from before this table.
        CREATE TABLE receipt (number INTEGER NOT NULL, receivedMilliseconds INTEGER, UNIQUE (number, receivedMilliseconds));
        INSERT INTO receipt (number)
        SELECT DISTINCT CAST(substr(source, 9) AS INTEGER) FROM submittedFile WHERE source GLOB 'receipt-[1-9]*.tar.gz';

        -- A `FileDeclaration`. The newest row of a file and digest applies.
        CREATE TABLE fileDeclaration (
          id INTEGER PRIMARY KEY,
          lastChange INTEGER NOT NULL,
          week TEXT NOT NULL,
          assignment TEXT,
          stages TEXT NOT NULL,
          file TEXT NOT NULL,
          source TEXT NOT NULL,
          digest TEXT NOT NULL,
          milliseconds INTEGER NOT NULL,
          senders TEXT NOT NULL,
          teammates TEXT NOT NULL,
          unknownTeammate TEXT,
          otherAuthor TEXT,
          isStarter INTEGER NOT NULL
        );
        """)
    for table in ["receipt", "fileDeclaration"] { try protect(table, in: database) }
  }
}
