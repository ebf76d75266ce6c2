# What Tests/run, check-course and sweep-mutants share. They source this file in the repository's folder.
# shellcheck shell=bash disable=SC2034

mapfile -t units < <(basename --multiple Tests/Mutants/*/ Labs/exercises/*/)

is_exercise() { [ -d "Labs/exercises/$1" ]; }

# Every mutant is known to be caught with this seed. With another one, a rare bug may survive by chance.
mutant_seed=ede8676faab5297

# Whether lab explore has plans for a unit.
has_plans() { [[ $1 =~ ^(week0|week1|week3|byzantine)$ ]]; }

# Whether lab next checks steps in a unit.
has_steps() { compgen -G "Labs/$1-*/steps.tsv" >/dev/null; }
