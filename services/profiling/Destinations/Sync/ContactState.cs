namespace Ecom.Profiling.Destinations.Sync;

/// <summary>A contact's confirmed and wanted values. Nothing is wanted for someone who is in no list.</summary>
internal sealed record ContactState(
    string ContactId, string CustomerId, bool IsSent, int Attempts, ContactValues? Confirmed, ContactValues? Wanted)
{
    public bool IsOutdated => Attempts == 0 && Confirmed is not null && (Wanted?.DiffersFrom(Confirmed) ?? true);

    /// <summary>Returns the properties that have changed.</summary>
    /// <param name="products">The customer's products, or null if they are unavailable and must stay.</param>
    public PlannedUpdate Plan(MailingProduct[]? products)
    {
        // After a request without a response, the tool may have any values.
        var isUnknown = IsSent && Confirmed is null;
        var before = Confirmed ?? (isUnknown
            ? new() { ProductCount = DestinationRequest.MaxProducts, ProductsHash = "" }
            : ContactValues.None);
        var wanted = Wanted ?? ContactValues.None;
        var sendsPredictions = isUnknown || wanted.PredictionsDiffer(before);
        var after = sendsPredictions ? wanted : before with { MatchedProducts = wanted.MatchedProducts };
        IEnumerable<(string Name, object? Value)> properties = sendsPredictions ? wanted.ListPredictions() : [];
        properties = properties.Concat(wanted.ListMatchedChanges(isUnknown ? null : before));
        products = wanted.ProductCount == 0 ? [] : products;

        // Without a number of orders, the next scan asks for the products again.
        var (count, orders, hash) = products is null
            ? (before.ProductCount, (int?)null, before.ProductsHash)
            : (wanted.ProductCount, wanted.Orders, ContactValues.Hash(products));
        if (hash != before.ProductsHash)
        {
            properties = properties.Concat(ContactValues.ListProducts(products!, Math.Max(count, before.ProductCount)));
        }

        return new PlannedUpdate(
            ContactId,
            properties.ToDictionary(),
            Wanted is null ? null : after with { ProductCount = count, Orders = orders, ProductsHash = hash },
            WasRejected: Attempts > 0);
    }
}

/// <summary>The properties to send for a contact, and the values that it then has.</summary>
internal sealed record PlannedUpdate(
    string ContactId, Dictionary<string, object?> Properties, ContactValues? Values, bool WasRejected);
