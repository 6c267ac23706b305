const express = require("express");

const app = express();
const port = process.env.PORT || 3000;

app.get("/", (request, response) => response.send("release 1"));

app.listen(port, () => console.log(`Listening on port ${port}`));
