# What check-course and sweep-mutants share. They source this file in the repository's folder.
# shellcheck shell=bash disable=SC2034

mapfile -t units < <(basename --multiple Tests/Mutants/*/)

# Every mutant is known to be caught with this seed. With another one, a rare bug may survive by chance.
mutant_seed=ede8676faab5297

# Prints a seed that changes with any file but a Markdown page. It needs no git, so a download gets the same one.
source_seed() {
  find Package.swift Sources Labs Solutions Tests \( -name '.*' -o -name __pycache__ \) -prune -o -type f ! -name '*.md' -print0 |
    LC_ALL=C sort --zero-terminated | xargs --null sha256sum | sha256sum | cut -c-15
}

# Prints the number of patches in a folder.
count_patches() { find "$1" -name '*.patch' | wc -l; }
