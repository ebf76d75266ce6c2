# The part of ./check about the participants' firewall.
#
# Packets go only to stand-in hosts, in a network namespace at the end of the machine's cable.
# Never give a stand-in the address of a real metadata service.
# shellcheck shell=bash disable=SC2154
internet=198.51.100.7 name_server=169.254.77.7
private=(10.77.0.7 172.20.77.7 192.168.77.7 100.77.0.7 "$name_server" fd77::7 fe80::77%eth0)
stand_ins=("${private[@]/eth0/cable}" "$internet")

unshare --net sleep 1800 &
outside=$!
while [ "$(readlink /proc/$outside/ns/net)" = "$(readlink /proc/self/ns/net)" ]; do sleep 0.1; done
outside() { nsenter --net --target $outside "$@"; }
ip link set cable netns $outside
ip address add fd77::2/64 dev eth0 nodad
outside ip link set cable up
outside ip address add 192.0.2.1/24 dev cable
for address in "${stand_ins[@]%\%*}"; do
  if [[ $address == *:* ]]; then outside ip address add "$address/64" dev cable nodad; else outside ip address add "$address" dev cable; fi
done
outside python3 "$here/stand_ins.py" serve "${stand_ins[@]}" &
curl --silent --output /dev/null --retry 5 --retry-all-errors http://$internet:3128/
echo "nameserver $name_server" >"$machine/etc/resolv.conf"
cp "$here/stand_ins.py" "$machine/usr/local/share"
reach="python3 /usr/local/share/stand_ins.py reach"
nothing="[none none none none none none none]"

rules=$(rules_of "$ana")
for network in 169.254.0.0/16 10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 100.64.0.0/10 168.63.129.16 ipv6; do
  expect "the editor's rules deny $network" $network "$(grep 'goto deny' <<<"$rules")"
done
expect "their only exceptions are loopback and DNS" \
  "[oif lo accept ip daddr 169.254.2.3 udp dport 53 accept ip daddr 169.254.2.3 tcp dport 53 accept]" "[$(grep 'accept$' <<<"$rules" | xargs)]"
expect "the machine reaches every stand-in" "${nothing//none/tcp+udp}" "$(inside sh -c "$reach 8700 ${private[*]}")"
expect "a participant reaches no private one" "$nothing" "$(as "$ana" "$reach 8700 ${private[*]}")"
expect "a participant reaches the public one" "[tcp+udp]" "$(as "$ana" "$reach 8700 $internet")"
expect "a link-local name server works" 10.77.0.7 "$(as "$ana" "getent ahostsv4 board.test")"
attempt=$(as "$ana" "/usr/sbin/nft flush ruleset; unshare --map-root-user /usr/sbin/nft flush ruleset; $reach 8700 ${private[*]}")
expect "a participant may not change the rules" "2 $nothing" "$(grep --count 'not permitted' <<<"$attempt") $(tail -1 <<<"$attempt")"
inside nft --file /etc/nftables.conf
expect "reloading the machine's firewall keeps them" "$rules" "$(rules_of "$ana")"
chmod -x "$machine/usr/sbin/nft"
expect "nothing runs without the rules" "The firewall did not load." "$(as "$ana" "echo it ran" | tail -1)"
chmod +x "$machine/usr/sbin/nft"

sed -i 's|http://127.0.0.1:8700|http://board.test:8700|' hub/class.json
setup --allow-network 172.20.77.0/24 --proxy http://192.168.77.7:3128
expect "lab serve and an allowed network are reached" "[tcp tcp+udp none none none none none]" "$(as "$ana" "$reach 8700 ${private[*]}")"
expect "lab serve and the proxy get one port each" "[none tcp+udp tcp none none none none]" "$(as "$ana" "$reach 3128 ${private[*]}")"
expect "programs use the proxy" stand-in "$(as "$ana" "curl --silent --max-time 10 http://elsewhere.test/")"
expect "a new exception ends no editor" "$rules" "$(rules_of "$ana")"
setup --allow-network '' --proxy ''
expect "a withdrawn exception ends the editors" none "$(jupyter_of "$ana")"
expect "and no longer applies" "$nothing" "$(as "$ana" "$reach 3128 ${private[*]}")"
start_jupyter "$ana"
