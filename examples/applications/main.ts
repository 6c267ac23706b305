import { App } from "cdktf";
import { Applications, SharedCluster } from "./stack";

const app = new App();
const { cluster } = new SharedCluster(app, "cluster");
new Applications(app, "web", cluster);
app.synth();
