namespace Ecom.Console.Notifications;

/// <summary>What one recipient knows of one topic. It decides which findings are news.</summary>
internal sealed class Incidents
{
    // Something that comes back sooner is the same incident.
    private static readonly TimeSpan _endsAfter = TimeSpan.FromHours(1);

    public Dictionary<string, Incident> Open { get; init; } = [];

    public DateTimeOffset? ToldAt { get; set; }

    /// <summary>Records the keys that a successful check found, and returns those to report now.</summary>
    public HashSet<string> Observe(Topic topic, HashSet<string> found, DateTimeOffset now)
    {
        foreach (var key in Open.Keys.Except(found).ToArray())
        {
            if (now - (Open[key].GoneSince ??= now) >= _endsAfter)
            {
                Open.Remove(key);
            }
        }

        foreach (var key in found)
        {
            Open.TryAdd(key, new Incident());
            Open[key].Sightings++;
            Open[key].GoneSince = null;
        }

        var news = found.Where(key => !Open[key].IsTold).ToHashSet();
        if (now - ToldAt < topic.Pause || !news.Any(key => Open[key].Sightings >= topic.Sightings))
        {
            return [];
        }

        // Younger findings join the message, because they usually have the same cause.
        foreach (var key in news)
        {
            Open[key].IsTold = true;
        }

        ToldAt = now;
        return news;
    }

    internal sealed class Incident
    {
        public int Sightings { get; set; }

        public bool IsTold { get; set; }

        public DateTimeOffset? GoneSince { get; set; }
    }
}
