using Ecom.Recommendation.Placements;

namespace Ecom.Recommendation.Rollouts;

/// <summary>Validates the settings of rollouts.</summary>
internal static class RolloutSettingsValidator
{
    public static Dictionary<string, string[]> Validate(this RolloutSettings settings)
    {
        var errors = new Dictionary<string, string[]>();
        errors.CheckRange("share", settings.Share, 0.05, 0.5);
        errors.CheckRange("maxHours", settings.MaxHours, 1, 720);
        errors.CheckRange("lossToDetect", settings.LossToDetect, 0.05, 0.9);
        return errors;
    }
}
