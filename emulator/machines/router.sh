# router.sh: shared code for the network namespace that every packet between two machines passes through.

# wire INTERFACE: brings up the router's end of a link, and makes it answer ARP requests for all remote addresses without delay.
wire() {
  ip netns exec router sysctl -q "net.ipv4.conf.$1.proxy_arp=1" "net.ipv4.neigh.$1.proxy_delay=0"
  ip -n router link set "$1" up
}
