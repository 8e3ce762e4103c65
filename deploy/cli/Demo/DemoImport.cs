using System.Globalization;
using System.Text;
using Ecom.Cli.Import;
using Ecom.Import.Sending;

namespace Ecom.Cli.Demo;

/// <summary>Uploads the sales of a market stall, and leaves it to the user to check and start the import.</summary>
internal static class DemoImport
{
    public static async Task AddAsync(SystemClient client, TimeProvider clock, CancellationToken cancellation)
    {
        if ((await client.GetAsync("ingestion", "/v1/imports", cancellation)).Rows().Count > 0)
        {
            return;
        }

        var products = (await client.GetAsync("ingestion", "/v1/products?limit=12", cancellation)).Rows();
        var day = clock.GetUtcNow().AddDays(-2);
        var rows = products.Select((product, i) => string.Create(
            CultureInfo.InvariantCulture,
            $"stall-{1 + (i / 2)},{day:yyyy-MM-dd},{product["productId"]},{(i == 7 ? "two" : "1")},{9 + i}.50\n"));
        var bytes = Encoding.UTF8.GetBytes($"Order,Date,SKU,Quantity,Unit price\n{string.Concat(rows)}");
        var files = new[] { new { name = "market-stall.csv", size = bytes.Length } };
        var import = await client.PostAsync("ingestion", "/v1/imports", new { files }, cancellation);
        var path = $"/v1/imports/{import!["id"]}";
        var address = client.Address("ingestion", $"{path}/files/0").AbsoluteUri;
        using var http = client.Connect();
        await new IngestionGateway(http, clock).SendAsync<UploadedFile>(
            HttpMethod.Put, address, () => new ByteArrayContent(bytes), cancellation);
        await client.PostAsync("ingestion", $"{path}/preview", null, cancellation);
    }
}
