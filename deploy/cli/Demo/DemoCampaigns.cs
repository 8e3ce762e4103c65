namespace Ecom.Cli.Demo;

/// <summary>Creates a scheduled campaign.</summary>
internal static class DemoCampaigns
{
    public const string Audience = "Newsletter";

    private const string Name = "New arrivals";

    public static async Task<string> WaitForAudienceAsync(SystemClient client, CancellationToken cancellation)
    {
        var audiences = await client.GetAsync("profiling", "/v1/audiences?limit=1000", cancellation);
        var audienceId = $"{audiences!["items"].Rows().First(one => $"{one["name"]}" == Audience)["audienceId"]}";
        while ((await client.GetAsync("profiling", $"/v1/audiences/{audienceId}", cancellation))!["filledAt"] is null)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(250), cancellation);
        }

        return audienceId;
    }

    public static async Task AddAsync(
        SystemClient client, TimeProvider clock, string audienceId, CancellationToken cancellation)
    {
        var saved = await client.GetAsync("profiling", $"/v1/campaigns?audienceId={audienceId}", cancellation);
        if (saved!["items"].Rows().All(one => $"{one["name"]}" != Name))
        {
            var sendAt = $"{clock.GetUtcNow().AddDays(8):yyyy-MM-dd}T09:00:00";
            var plan = new { Name, audienceId, sendAt, WindowDays = 28, ControlShare = 0.3 };
            await client.PostAsync("profiling", "/v1/campaigns", plan, cancellation);
        }
    }
}
