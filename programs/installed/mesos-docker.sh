# The Docker client of the agent, which calls it as `-H SOCKET COMMAND ...`. It keeps tasks from filling the disks with logs and images,
# evens out changes of newer engines, and gives a team's variables their own names.
# Unlike settings in daemon.json, this needs no restart of Docker, and leaves that file to its owner.

pulled=/var/lib/mesos-docker
socket=$2
engine() { docker -H "$socket" "$@"; }
is_full() { [ $(($(stat -fc '%a * 10 < %b * 3' "$1"))) = 1 ]; }

case $3 in
  run)
    shift 3
    driver=$(engine info 2> /dev/null | sed -n 's/^ *Logging Driver: //p')
    grep -qs max-size /etc/docker/daemon.json && driver=
    # Mesos passes the variables, --name NAME, the task's parameters, the image, and the container's arguments, in this order.
    prefix='' part=variables
    for option; do
      case $part:$option in
        variables:--name) part=name ;;
        variables:*) ;;
        name:*) part=parameters ;;
        *:--variable-prefix=*) prefix=${option#*=} ;;
        *:--log-driver=json-file) [ "$driver" ] && driver=json-file ;;
        *:--log-driver=* | *:--log-opt=max-size=*) driver= ;;
        *:-*) ;;
        *) break ;;
      esac
    done
    # Mesos also gives a task's variables to programs on the agent, so those of a team have a prefix. Docker refuses its parameter.
    if [ "$prefix" ]; then
      part=variables
      for option; do
        shift
        case $part:$option in
          variables:-e) part=variable ;;
          variable:*) part=variables option=${option#"$prefix"} ;;
          variables:--name) part=parameters ;;
          parameters:--variable-prefix=*) part=rest && continue ;;
        esac
        set -- "$@" "$option"
      done
    fi
    [ "$driver" = json-file ] && set -- --log-opt=max-size=10m --log-opt=max-file=3 "$@"
    # Containers inherit the limit of containerd's unit, which is 1,024 since 2.1.5. The task's own option comes later, so it wins.
    unit=$(systemctl show -p LimitNOFILE -p LimitNOFILESoft -p ActiveState containerd 2> /dev/null)
    if [ "$(echo "$unit" | grep -cxE 'LimitNOFILESoft=1024|ActiveState=active')" = 2 ] &&
      ! grep -qs nofile /etc/docker/daemon.json && ! systemctl show -p ExecStart docker | grep -q nofile; then
      hard=$(echo "$unit" | sed -n 's/^LimitNOFILE=\([0-9]\{1,6\}\)$/\1/p')
      set -- "--ulimit=nofile=${hard:-1048576}" "$@"
    fi
    exec docker -H "$socket" run "$@"
    ;;
  inspect)
    # Mesos rejects an image without the field Config.Env. Since API 1.52 of Docker 29, engines omit it if it is empty.
    if [ "$4" != --type=container ]; then
      engine version -f '{{.Server.MinAPIVersion}}.{{.Server.APIVersion}}' 2> /dev/null |
        awk -F . '$2 <= 51 && $4 > 51 { has = 1 } END { exit !has }' && export DOCKER_API_VERSION=1.51
    fi
    ;;
  pull)
    mkdir -p $pulled
    info=$(engine info 2> /dev/null)
    root=$(echo "$info" | sed -n 's/^ *Docker Root Dir: //p')
    # A new Docker 29 leaves its images to containerd, which ignores data-root.
    store=$root
    case $info in *io.containerd.snapshotter*) [ -d /var/lib/containerd ] && store=/var/lib/containerd ;; esac
    # A new image may still wait for its container.
    for id in $(find $pulled -type f -mmin +10 -printf '%T@ %f\n' | sort -n | cut -d ' ' -f 2); do
      is_full "$root" || is_full "$store" || break
      users=$(engine ps -aqf "ancestor=$id") && [ -z "$users" ] && engine rmi -f "$id" && rm "$pulled/$id"
    done 2>&1 | logger -t mesos-docker
    # Mesos cancels a pull by killing only this shell. The pull continues, so a subshell must still record it.
    (
      # Images that came another way may be in no registry, so they get no record.
      known=$(engine images -aq --no-trunc) && docker "$@" || exit
      id=$(engine inspect -f '{{.Id}}' "$4")
      case $known in *"$id"*) ;; *) touch "$pulled/$id" ;; esac
      exit 0
    )
    exit
    ;;
esac
exec docker "$@"
