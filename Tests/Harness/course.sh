# What the scripts that run tests share. They source this file in the repository's folder.
# shellcheck shell=bash disable=SC2034

mapfile -t units < <(basename --multiple Tests/Mutants/*/ Labs/exercises/*/)

is_exercise() { [ -d "Labs/exercises/$1" ]; }

# Every mutant is known to be caught with this seed. With another one, a rare bug may survive by chance.
mutant_seed=ede8676faab5297

# Whether lab explore has plans for a unit.
has_plans() { [[ $1 =~ ^(week0|week1|week3|byzantine)$ ]]; }

# Whether lab next checks steps in a unit.
has_steps() { compgen -G "Labs/$1-*/steps.tsv" >/dev/null || [ -f "Labs/exercises/$1/steps.tsv" ]; }

# Whether a tier of Tests/run has the tests that need the sandbox, a browser, Slurm or a Debian root.
needs_system() { [[ $1 != basic && $1 != quick ]]; }

# Names the folder of the outside files if there is one, so that a missing file fails its test instead of skipping it.
require_outside_files() { [ ! -d ../shared ] || export LAB_SHARED=${LAB_SHARED:-$(realpath ../shared)}; }

remove() { rm -rf "$1" 2>/dev/null || { chmod -R u+rwX "$1" && rm -rf "$1"; }; }

# Makes the folder in which all processes of a run share fixtures and compiled programs, until the script ends.
make_fixtures() {
  LAB_FIXTURES=$(mktemp -d "${TMPDIR:-/tmp}/lab-tests-XXXXXX")
  export LAB_FIXTURES
  trap 'remove "$LAB_FIXTURES"' EXIT
  # Some of the programs run as another user.
  chmod 1777 "$LAB_FIXTURES"
}
