namespace Ecom.Cli.Demo;

/// <summary>Adds what the people of a shop would have set up, so that every console page has content.</summary>
internal static class DemoContent
{
    public static async Task AddAsync(
        SystemClient client, TimeProvider clock, bool isSimulated, CancellationToken cancellation)
    {
        var operations = AddOperationsAsync();
        await Task.WhenAll(operations, AddPlansAsync(), AddMarketingAsync());
        if (isSimulated)
        {
            await DemoStorefront.AddAsync(client, cancellation);
        }

        async Task AddPlansAsync()
        {
            await DemoStock.AddAsync(client, clock, Uninterrupted());
            await DemoPricePlans.AddAsync(client, clock, Uninterrupted());
            await DemoPrices.AddAsync(client, clock, Uninterrupted());
            if (isSimulated)
            {
                await DemoOrders.AddAsync(client, cancellation);
                await DemoLaunch.AddAsync(client, clock, cancellation);
            }
        }

        async Task AddOperationsAsync()
        {
            await DemoSettings.AddAsync(client, isSimulated, cancellation);
            await DemoImport.AddAsync(client, clock, Uninterrupted());
            await DemoCases.AddAsync(client, isSimulated, Uninterrupted());
            await DemoSystem.AddAsync(client, cancellation);
            await AddConnectorAsync(client, clock, cancellation);
            if (isSimulated)
            {
                await DemoLegalHold.AddAsync(client, clock, Uninterrupted());
                await DemoCustomers.AddAsync(client, cancellation);
                await DemoPrivacy.AddAsync(client, cancellation);
                await DemoAudiences.AddBirthdaysAsync(client, Uninterrupted());
                await DemoSubscribers.AddAsync(client, clock, cancellation);
                await new DemoStory(client, clock).AddAsync(Uninterrupted());
                await DemoLists.AddAsync(client, clock, Uninterrupted());
            }
        }

        async Task AddMarketingAsync()
        {
            await DemoAudiences.AddAsync(client, cancellation);
            await DemoDestination.AddAsync(client, Uninterrupted());
            var audienceId = await DemoCampaigns.WaitForAudienceAsync(client, cancellation);
            await DemoRecommendations.AddAsync(client, clock, isSimulated ? audienceId : null, Uninterrupted());
            await DemoCampaigns.AddAsync(client, clock, audienceId, cancellation);
            if (isSimulated)
            {
                // The order story needs the champion's lists.
                await operations;
                await new DemoRollout(client, clock).AddAsync(cancellation);
            }
        }

        // The next demo would skip a sample that has been begun, so Ctrl-C takes effect only before or after it.
        CancellationToken Uninterrupted()
        {
            cancellation.ThrowIfCancellationRequested();
            return CancellationToken.None;
        }
    }

    /// <summary>Runs the first drift check of each model, which also compares the past weeks.</summary>
    public static async Task CheckModelsAsync(SystemClient client, CancellationToken cancellation)
    {
        var models = (await client.GetAsync("training", "/v1/models", cancellation)).Rows();
        var served = models.Where(model => model["champion"] is not null).Select(model => $"{model["name"]}");
        await Task.WhenAll(served.Append("demand")
            .Select(name => client.PostAsync("training", $"/v1/models/{name}/checks", null, cancellation)));
    }

    // None of these webhooks changes the shop's figures.
    private static async Task AddConnectorAsync(SystemClient client, TimeProvider clock, CancellationToken cancellation)
    {
        using var http = client.Connect();
        var shop = new SampleShopify(http, client.Address("ingestion"), "demo-sample");
        await shop.CreateAsync(cancellation);
        await shop.SendAsync("locations/create", new { id = 1, name = "Main warehouse" }, cancellation);
        await shop.SendAsync("orders/create", shop.CreateOrder(1, clock.GetUtcNow(), "GBP", test: true), cancellation);
        await shop.SendAsync("themes/publish", new { id = 1 }, cancellation);
    }
}
