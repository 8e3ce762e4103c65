using System.Net;
using System.Text.Json.Nodes;
using Dapper;
using Ecom.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Ecom.IntegrationTests.EndToEnd;

/// <summary>Reads the current rows of the log, history, training sets and export, grouped by kind.</summary>
/// <param name="hosts">The services, keyed by schema.</param>
internal sealed class FieldStores(IReadOnlyDictionary<string, ServiceHost> hosts)
{
    public async Task<ILookup<string, JsonNode>> ReadLogAsync()
    {
        var log = await GetAsync("ingestion", "read", "/v1/log?customEvents=true");
        return ByKind(log.SelectMany(page => page["messages"]!.AsArray()).SelectMany(message =>
            message!["body"]!["interactions"]?.AsArray().Select(one => ("Interaction", one!))
            ?? message["body"]!["events"]?.AsArray().Select(one => ($"{one!["name"]}", one))
            ?? [($"{message["type"]}".Split('.')[^1], message["body"]!)]));
    }

    /// <summary>Each line of an order or payment is its own kind: ProductBought0, ProductBought1.</summary>
    public async Task<ILookup<string, JsonNode>> ReadHistoryAsync()
    {
        var events = await QueryAsync<(string Kind, string Row)>("feature_store", """
            select coalesce(name, kind) || case when line > 0 then (line - 1)::text else '' end, to_json(e)::text
            from shop_events e
            """);
        var people = await QueryAsync<(string Kind, string Row)>("profiling", """
            select 'customer', to_json(c)::text from customers c
            union all select 'consent', to_json(c)::text from consents c
            """);
        return ByKind(events.Concat(people).Select(one => (one.Kind, JsonNode.Parse(one.Row)!)));
    }

    public async Task<ILookup<string, JsonNode>> ReadTrainingAsync()
    {
        var orders = await GetAsync("feature_store", "ops", "/v1/history/orders");
        var payments = await GetAsync("fraud", "ops", "/v1/history/payments");
        var vectors = payments.Skip(1).Select(payment => new JsonObject(payments[0]["names"]!.AsArray().Zip(
            payment["values"]!.AsArray(), (name, value) => KeyValuePair.Create($"{name}", value?.DeepClone()))));
        using var client = hosts["feature_store"].CreateClient("ops");
        using var products = await client.PostAsJsonAsync(
            "/v1/training-sets", new { entity = "product", rows = new[] { new { id = "tea", at = DateTime.UtcNow } } });
        return ByKind(
        [
            .. orders.Select(row => ("order", row)),
            .. vectors.Select(row => ("payment", (JsonNode)row)),
            .. (await ReadLinesAsync(products)).Select(row => ("product", row)),
        ]);
    }

    /// <summary>
    /// Returns the events that ingestion exports, and the customer as ingestion and profiling export it.
    /// </summary>
    public async Task<ILookup<string, JsonNode>> ReadExportAsync()
    {
        var rows = new List<(string, JsonNode)>();
        foreach (var export in await GetAsync("ingestion", "admin", "/v1/customers/ann/export"))
        {
            export["customer"]!["consents"] = export["consents"]!.DeepClone();
            rows.Add(("customer", export["customer"]!));
            rows.AddRange(export["events"]!.AsArray().Select(one => (
                one!["body"]!["kind"] is null ? $"{one["body"]!["name"] ?? one["kind"]}" : "Interaction",
                one["body"]!)));
        }

        var profiles = await GetAsync("profiling", "admin", "/v1/customers/ann/export");
        return ByKind([.. rows, .. profiles.Select(export => ("customer", export["profile"]!))]);
    }

    /// <summary>Returns every row of every service's tables, prefixed with the table name.</summary>
    public async Task<IReadOnlyList<string>> ReadAllTablesAsync()
    {
        var rows = new List<string>();
        foreach (var service in hosts.Keys)
        {
            var tables = await QueryAsync<string>(
                service, "select tablename::text from pg_tables where schemaname = current_schema()");
            rows.AddRange(await QueryAsync<string>(service, string.Join(
                " union all ", tables.Select(table => $"select '{service}.{table} ' || to_json(t) from {table} t"))));
        }

        return rows;
    }

    private static ILookup<string, JsonNode> ByKind(IEnumerable<(string Kind, JsonNode Row)> rows) =>
        rows.ToLookup(one => one.Kind, one => one.Row);

    private static async Task<JsonNode[]> ReadLinesAsync(HttpResponseMessage response)
    {
        var text = await response.Content.ReadAsStringAsync();
        return response.IsSuccessStatusCode
            ? [.. text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonNode.Parse(line)!)]
            : throw new HttpRequestException(text);
    }

    private async Task<JsonNode[]> GetAsync(string service, string scope, string path)
    {
        using var client = hosts[service].CreateClient(scope);
        using var response = await client.GetAsync(path);
        return response.StatusCode == HttpStatusCode.NotFound ? [] : await ReadLinesAsync(response);
    }

    private async Task<IEnumerable<T>> QueryAsync<T>(string service, string sql)
    {
        await using var connection = await hosts[service].Services.GetRequiredService<NpgsqlDataSource>()
            .OpenConnectionAsync();
        return await connection.QueryAsync<T>(sql);
    }
}
