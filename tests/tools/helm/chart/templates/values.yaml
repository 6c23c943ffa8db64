merged: {{ .Values | toJson }}
