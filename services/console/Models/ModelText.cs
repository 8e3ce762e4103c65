namespace Ecom.Console.Models;

/// <summary>Names and explains models, trainers and metrics.</summary>
internal static class ModelText
{
    private static readonly Dictionary<string, (string Name, string Help)> _metrics = new()
    {
        ["ndcg@10"] = ("NDCG@10", "How high the right products rank among the first ten."),
        ["hitRate@10"] = ("Hit rate@10", "The share of customers with a right product among the first ten."),
        ["recall@10"] = ("Recall@10", "The share of the right products that are among the first ten."),
        ["coverage@10"] = ("Coverage@10", "The share of the catalogue that is recommended to anyone."),
        ["ap"] = ("Average precision", "The precision of the ranking, averaged over all positive cases."),
        ["auc"] = ("AUC", "The chance that a positive case ranks above a negative one."),
        ["cp@100"] = ("Card precision@100", "The share of fraud among each day's 100 riskiest cards."),
        ["brier"] = ("Brier score", "The mean squared error of the probabilities. Lower is better."),
        ["logLoss"] = ("Log loss", "The penalty for confident mistakes. Lower is better."),
        ["ece"] = ("Calibration error", "The gap between predicted and actual rates. Lower is better."),
        ["top2%error"] = ("Calibration error, top 2%", "The same gap among the riskiest payments."),
        ["r2"] = ("R²", "The share of the variance that is explained."),
        ["rmse"] = ("RMSE", "The typical error in stars. Lower is better."),
        ["silhouette"] = ("Silhouette", "How well the groups are separated, from −1 to 1."),
        ["segments"] = ("Groups", "They set the scale from which the named segments follow."),
        ["smallestShare"] = ("Smallest group", "Its share of the customers."),
        ["moneyOfBestTenth"] = ("Revenue of the top tenth", "The share that came from the most promising customers."),
        ["ordered"] = ("Actual buyers", "The share of the customers who ordered again."),
        ["expected"] = ("Predicted buyers", "The share of the customers who were expected to order again."),
        ["customers"] = ("Customers tested", "The size of the test set."),
        ["clickThroughRate"] = ("Click-through rate", "Clicks for each impression."),
    };

    /// <summary>What each model is for, and the trainer to offer first.</summary>
    public static OrderedDictionary<string, (string Purpose, string Trainer)> Models { get; } = new()
    {
        ["recommendation"] = ("Ranks products for each visitor.", "blend"),
        ["fraud"] = ("Estimates the risk of each payment.", "fraud-trees"),
        ["segments"] = ("Groups customers by how recently, how often and how much they order.", "segments"),
        ["purchases"] = ("Predicts who will order again.", "purchases"),
        ["ratings"] = ("Predicts star ratings.", "ratings"),
    };

    public static string Trainer(string name) => name switch
    {
        "als" or "vae" or "ncf" or "ease" => name.ToUpperInvariant(),
        "item-knn" => "Item kNN",
        "user-knn" => "User kNN",
        "rp3beta" => "RP3beta",
        _ => Format.Words(name),
    };

    public static string Metric(string name) => _metrics.GetValueOrDefault(name).Name ?? Format.Words(name);

    public static string? Help(string metric) => _metrics.GetValueOrDefault(metric).Help;

    /// <summary>Formats one of the metrics, with its confidence interval if it has one.</summary>
    public static string Value(IReadOnlyDictionary<string, double>? metrics, string name) =>
        metrics is null || !metrics.TryGetValue(name, out var value) ? Format.None
        : metrics.TryGetValue($"{name}.low", out var low) && metrics.TryGetValue($"{name}.high", out var high)
            ? $"{Format.Number(value, 4)} ({Format.Number(low, 3)} to {Format.Number(high, 3)})"
        : Format.Number(value, double.IsInteger(value) ? 0 : 4);

    /// <summary>Spells out the names of metrics in a verdict of the training service.</summary>
    public static string Verdict(string text, string metric) =>
        string.Join(' ', text.Split(' ').Select(word => word == metric ? Metric(metric) : word));
}
