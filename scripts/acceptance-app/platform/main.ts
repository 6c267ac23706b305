import { readFileSync } from "fs";
import { App } from "cdktf";
import { Platform } from "./stack";

const app = new App();
new Platform(app, JSON.parse(readFileSync("settings.json", "utf8")));
app.synth();
