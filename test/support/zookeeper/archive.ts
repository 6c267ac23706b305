import { ZooKeeperPackages } from "../../../lib";

/** Selects a version of ZooKeeper in a test that downloads nothing. */
export const zooKeeperArchive = (version: string) =>
  ZooKeeperPackages.archive({ version, url: "https://example.com/zookeeper.tar.gz", sha256: "a".repeat(64) });
