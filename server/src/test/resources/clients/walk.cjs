// Makes each call of calls.json through the generated client, and prints those that fail.
const { Configuration, WalletApi } = require("./client");
const text = require("fs").readFileSync(process.argv[3], "utf8").replace(/_([a-z])/g, (all, letter) => letter.toUpperCase());

async function main() {
    const wallet = new WalletApi(new Configuration({ basePath: process.argv[2] }));
    for (const call of JSON.parse(text, (name, value) => ["valueDate", "from"].includes(name) ? new Date(value) : value)) {
        const request = new Proxy(call.parameters ?? {}, { get: (known, name) => name.endsWith("Request") ? call.body : known[name] });
        await wallet[call.operation](request).catch(async failure => console.log(call.operation, await failure.response?.text() ?? failure));
    }
}

main();
